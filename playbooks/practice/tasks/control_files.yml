---
# Reads every file of the first repository. Sets: looked.
- name: control_files | Verify each file of repository 1
  fraiseql.resilience.pgbackrest_verify_info:
    stanza: "{{ stanza }}"
  delegate_to: "{{ repository }}"
  register: control_seen

- name: control_files | Store in a variable what the check found
  ansible.builtin.set_fact:
    looked: "{{ control_seen.checks | rejectattr('verdict', '==', 'passed') }}"
