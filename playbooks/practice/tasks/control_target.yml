---
# Asks for a recovery target after the end of the archive. Needs: expected. Sets: looked.
- name: control_target | Read the recovery window of the repositories
  fraiseql.resilience.recovery_window_info:
    stanza: "{{ stanza }}"
  delegate_to: "{{ repository }}"
  register: control_window

- name: control_target | Test whether an impossible restore target is refused
  fraiseql.resilience.recovery_window_info:
    stanza: "{{ stanza }}"
    target:
      type: lsn
      value: "{{ 'FFF/0' if expected else control_window.windows[-1].from_lsn }}"
    require: true
  delegate_to: "{{ repository }}"
  register: control_seen
  failed_when: false

- name: control_target | Store in a variable what the check found
  ansible.builtin.set_fact:
    looked: "{{ [{'name': 'target', 'verdict': 'failed', 'reason': control_seen.msg}] if control_seen.msg is defined else [] }}"
