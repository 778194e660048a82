---
# Included once the evidence is sealed. Fails a run that has set rows aside whose loss no person has accepted.
- name: rejoin | require_accepted_loss | Record that the rows have a verdict
  ansible.builtin.import_tasks: mark_rows_reported.yml

- name: rejoin | require_accepted_loss | Check that no acknowledged row has left the database
  fraiseql.resilience.require:
    that: doubtful | length == 0
    message: "The members stream again, but the verdict is unknown: {{ doubtful | map(attribute='reason') | join }}"
    next_step: give rows.jsonl in these folders to the owner of the data, who decides which rows to insert again
    changed: true
  vars:
    doubtful: "{{ hostvars.localhost.set_aside.checks | default([]) | rejectattr('verdict', '==', 'passed') }}"
