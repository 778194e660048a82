---
# Included once the evidence is sealed. Fails a run that has set rows aside whose loss no person has accepted.
- name: rows_accepted | Record that the rows have a verdict
  ansible.builtin.import_tasks: rows_reported.yml

- name: rows_accepted | Check that no acknowledged row has left the database
  fraiseql.resilience.require:
    that: doubtful | length == 0
    message: "The members stream again, but the verdict is unknown: {{ doubtful | map(attribute='reason') | join }}"
    next_step: give rows.jsonl in these folders to the owner of the data, who decides which rows to insert again
    changed: true
  vars:
    doubtful: "{{ hostvars.localhost.set_aside.checks | default([]) | rejectattr('verdict', '==', 'passed') }}"
