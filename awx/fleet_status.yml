---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Show the status of many clusters on one page, sorted by what needs attention first."
  ansible.builtin.import_playbook: fraiseql.resilience.fleet_status
