---
# Included on the observer after a fault was injected. Checks that the playbook detect finds the right runbook. Registers: recognised.
- name: check_detection | Find the runbook that matches the cluster's state
  fraiseql.resilience.detection_info:
    within: 60
  register: recognised

- name: check_detection | Record which runbook matches the fault
  fraiseql.resilience.rto_timer:
    mark: recognised
    detail: "{{ recognised.ranked[0].runbook if recognised.recognised else 'nothing' }}"
