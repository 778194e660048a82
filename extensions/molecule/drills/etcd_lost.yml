---
- name: Drill the loss of etcd
  ansible.builtin.import_playbook: fraiseql.resilience.practice.drills.scenario
  vars:
    resilience_scenario: etcd_lost
