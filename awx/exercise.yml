---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Exercise the continuity plan."
  ansible.builtin.import_playbook: fraiseql.resilience.exercise
