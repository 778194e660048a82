---
# Included on the observer if the old primary could not be fenced in another way. Stops all hosts that could confirm its commits. Needs:
# lost, plan, repository. Registers: fence_quorum. Clients then get no acknowledgement from the old primary, but they may still read from it.
- name: failover | fence_by_quorum | Stop pg_receivewal so that it confirms no commit
  fraiseql.resilience.received_wal:
    state: detached
  delegate_to: "{{ repository }}"
  register: fence_receiver
  changed_when: fence_receiver is changed and not ansible_check_mode
  when: quorum.receivers | length > 0
  vars: &quorum
    quorum: "{{ resilience_layout.hosts[lost.name].quorum }}"

- name: failover | fence_by_quorum | Check that the old primary cannot confirm commits
  fraiseql.resilience.fencing:
    member: "{{ lost.name }}"
    method: quorum
    synchronous_standby_names: "{{ '' if lost.unconfirmed | default(false) else quorum.synchronous_standby_names }}"
    detached: "{{ quorum.receivers }}"
    candidate: "{{ plan.candidate }}"
  delegate_to: localhost
  register: fence_quorum
  vars:
    <<: *quorum
    ansible_become: false
