---
# Included on the observer once the old primary is fenced. Needs: plan, carried. Registers: ahead.
#
# A standby in another region may have the old primary's last records while the candidate does not. No client was told that they
# are committed, so a failover goes on without them. But the standby could not follow the new primary, and would need a rewind.
# The WAL of a synchronous standby is different: the failover stops without it.
- name: failover | copy_standby_wal | Copy missing WAL from the standby with the newest WAL
  block:
    - name: failover | copy_standby_wal | Fetch missing WAL for the chosen standby from another standby
      fraiseql.resilience.received_wal:
        state: taken
        source: standby
        timeline: "{{ plan.timeline }}"
        lsn: "{{ plan.candidate_lsn }}"
      delegate_to: "{{ plan.held_by or plan.candidate }}"
      register: ahead
      when: plan.held_by is not none
      ignore_unreachable: true
      no_log: true
  rescue:
    - name: failover | copy_standby_wal | Report why the standby's WAL was not copied
      ansible.builtin.debug:
        var: ahead.msg

- name: failover | copy_standby_wal | Check that the chosen standby gets all WAL of the synchronous standbys
  fraiseql.resilience.require:
    that: >-
      ahead.packed is defined or carried.ahead_bytes | default(0) >= plan.confirmed_bytes
      or resilience_accept_loss | default('', true) | length > 0
    message: >-
      {{ plan.candidate }} lacks {{ plan.confirmed_bytes }} bytes of WAL that may hold acknowledged rows, and they could not be copied from
      {{ plan.held_by }}: {{ ahead.problem | default(ahead.msg) | default('no answer') }} No member was promoted
    next_step: >-
      {{ ahead.next_step | default('repair the connection to %s, then run this command again' | format(plan.held_by)) }}. Or promote the
      member with this WAL, with -e resilience_candidate={{ plan.held_by }}, or accept the loss with -e resilience_accept_loss=<reason>
    next_variables: {}
    changed: true
