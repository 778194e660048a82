---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Verify a backup of many clusters, and show the results on one page."
  ansible.builtin.import_playbook: fraiseql.resilience.fleet_verify
