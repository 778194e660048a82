---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Restore the objects of the S3 bucket from their earlier versions, after an attacker has overwritten or deleted them."
  ansible.builtin.import_playbook: fraiseql.resilience.repository_restore
