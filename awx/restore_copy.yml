---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Run a read-only copy of the whole cluster as it was at an earlier time, for a person or a reporting tool."
  ansible.builtin.import_playbook: fraiseql.resilience.restore_copy
