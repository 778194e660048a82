---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Check the continuity plan against the inventory, the repositories and the signed evidence."
  ansible.builtin.import_playbook: fraiseql.resilience.continuity
