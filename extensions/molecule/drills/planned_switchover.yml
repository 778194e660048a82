---
- name: Drill a planned switchover
  ansible.builtin.import_playbook: fraiseql.resilience.practice.drills.planned_switchover
  vars:
    resilience_scenario: planned_switchover
