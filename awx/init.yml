---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Look at some hosts, and write an inventory and secrets that fit them."
  ansible.builtin.import_playbook: fraiseql.resilience.init
