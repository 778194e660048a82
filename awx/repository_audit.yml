---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Check whether the S3 bucket would survive an attacker with the cluster's key, and whether it is complete."
  ansible.builtin.import_playbook: fraiseql.resilience.repository_audit
