---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Undo the adoption of a cluster: restore its earlier configuration, and stop the collection's services on members and repository host."
  ansible.builtin.import_playbook: fraiseql.resilience.adoption_undo
