---
- name: Drill the loss of data
  ansible.builtin.import_playbook: fraiseql.resilience.practice.drills.data_loss
  vars:
    resilience_scenario: data_loss
