---
# Needs: exercise; exercised, the result of the module exercise.
- name: exercise | sign_exercise | Create the evidence folder of the exercise
  fraiseql.resilience.evidence:
    state: opened
    operation: "{{ exercise }}"
    scenario: "{{ exercised.runbook | default(omit) }}"
    cluster: "{{ resilience_cluster }}"
    directory: "{{ resilience_evidence_directory | default('evidence') }}"

- name: exercise | sign_exercise | Sign the evidence of the exercise
  fraiseql.resilience.evidence:
    state: sealed
    report: "{{ exercised.report }}"
  register: sealed

- name: exercise | sign_exercise | Copy the evidence to the repository host
  ansible.builtin.import_tasks: ../common/copy_evidence.yml

- name: exercise | sign_exercise | Show the result of the exercise
  ansible.builtin.debug:
    msg: "{{ exercised.report.checks | map(attribute='reason') }}"

- name: exercise | sign_exercise | Check that the exercise did not fail
  fraiseql.resilience.require:
    that: sealed.verdict != 'failed'
    message: "The exercise failed: {{ exercised.report.checks | selectattr('verdict', '==', 'failed') | map(attribute='reason') | join('; ') }}"
    next_step: remove the cause, then repeat the exercise
    changed: "{{ not ansible_check_mode }}"
