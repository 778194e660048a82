---
# Reads the recovery window of the repositories. Sets: looked.
- name: control_window | Read the recovery window of the repositories
  fraiseql.resilience.recovery_window_info:
    stanza: "{{ stanza }}"
  delegate_to: "{{ repository }}"
  register: control_seen

- name: control_window | Store in a variable what the check found
  ansible.builtin.set_fact:
    looked: "{{ control_seen.checks | rejectattr('verdict', '==', 'passed') }}"
