---
- name: Drill the loss and return of a region
  ansible.builtin.import_playbook: fraiseql.resilience.practice.drills.region_lost
  vars:
    resilience_scenario: region_lost
    # The other region lags behind, so that this drill has rows to lose, to count and to keep.
    resilience_drill_region_behind_seconds: 1
