---
# Included on the observer as the last tasks in verify.yml of a runbook. Needs: checks, each with name, verdict and reason. Sets:
# scenario_checks, for the verdict of a drill.
- name: runbook | judge_checks | Store the results of the runbook's checks in a variable
  ansible.builtin.set_fact:
    scenario_checks: "{{ checks }}"

- name: runbook | judge_checks | Check that the cluster passed all checks of the runbook
  fraiseql.resilience.require:
    that: wrong | length == 0
    message: >-
      The cluster did not pass all checks of the runbook: {{ wrong | map(attribute='reason') | join('; ') }}
    codes: "{{ wrong | selectattr('code', 'defined') | map(attribute='code') }}"
  vars:
    wrong: "{{ scenario_checks | rejectattr('verdict', '==', 'passed') }}"
