---
# Included on the observer once the old primary is fenced. Needs: plan, repository. Registers: received.
#
# WAL that pg_receivewal confirmed and the candidate does not have would be lost, so the candidate gets it before the promotion. If the
# repository host cannot be reached, the failover stops, unless the operator accepts the loss with -e resilience_accept_loss=<reason>. This
# task's result contains WAL, which no log may show, so the next task reports its errors.
- name: failover | copy_received_wal | Copy missing WAL from pg_receivewal
  block:
    - name: failover | copy_received_wal | Fetch missing WAL for the chosen standby from pg_receivewal
      fraiseql.resilience.received_wal:
        state: taken
        timeline: "{{ plan.timeline }}"
        lsn: "{{ plan.candidate_lsn }}"
      delegate_to: "{{ repository }}"
      register: received
      changed_when: received is changed and not ansible_check_mode
      ignore_unreachable: true
      no_log: true
  rescue:
    - name: failover | copy_received_wal | Report why pg_receivewal does not answer
      ansible.builtin.debug:
        var: received.msg

# If a run was killed during the promotion, the candidate already has this WAL, the promotion continues, and pg_receivewal follows.
- name: failover | copy_received_wal | Check whether the chosen standby is already the primary
  fraiseql.resilience.cluster_info:
    primary_within: 5
  register: overtaken
  when: received.packed is not defined and resilience_accept_loss | default('', true) | length == 0

- name: failover | copy_received_wal | Check that the chosen standby has all confirmed WAL
  fraiseql.resilience.require:
    that: >-
      received.packed is defined or resilience_accept_loss | default('', true) != ''
      or overtaken.primary | default('', true) == plan.candidate
    message: >-
      pg_receivewal on {{ repository }} may hold acknowledged rows that {{ plan.candidate }} does not have, and its WAL could not be read:
      {{ received.problem | default(received.msg) | default('no answer') }} The WAL of {{ plan.candidate }} ends at {{ plan.candidate_lsn }}.
      No member was promoted
    next_step: >-
      {{ received.next_step | default('repair the connection to ' ~ repository ~ ', or accept the loss with -e resilience_accept_loss=<reason>') }}
    # If the repository host answers, its own error says how to get the rows. Then no command offers to lose them.
    next_variables: "{{ {} if received.error is defined else {'resilience_accept_loss': repository ~ ' does not answer'} }}"
    changed: true
