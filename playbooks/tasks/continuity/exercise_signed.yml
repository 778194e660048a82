---
# Needs: exercise; exercised, the result of the module exercise.
- name: continuity | exercise_signed | Create the evidence folder of the exercise
  fraiseql.resilience.evidence:
    state: opened
    operation: "{{ exercise }}"
    scenario: "{{ exercised.runbook | default(omit) }}"
    cluster: "{{ resilience_cluster }}"
    directory: "{{ resilience_evidence_directory | default('evidence') }}"

- name: continuity | exercise_signed | Sign the evidence of the exercise
  fraiseql.resilience.evidence:
    state: sealed
    report: "{{ exercised.report }}"
  register: sealed

- name: continuity | exercise_signed | Copy the evidence to the repository host
  ansible.builtin.import_tasks: ../evidence_copies.yml

- name: continuity | exercise_signed | Show the result of the exercise
  ansible.builtin.debug:
    msg: "{{ exercised.report.checks | map(attribute='reason') + [sealed.verdict, sealed.path] | select }}"

- name: continuity | exercise_signed | Check that the exercise did not fail
  fraiseql.resilience.require:
    that: sealed.verdict != 'failed'
    message: "The exercise failed: {{ exercised.report.checks | selectattr('verdict', '==', 'failed') | map(attribute='reason') | join('; ') }}"
    next_step: remove the cause, then repeat the exercise
    changed: "{{ not ansible_check_mode }}"
