---
- name: Drill the loss of the primary's host
  ansible.builtin.import_playbook: fraiseql.resilience.practice.drills.primary_host_lost
  vars:
    resilience_scenario: primary_host_lost
