---
# Included on the observer, once there is a primary. Needs: cluster, and gone, the members and pg_receivewal that are known to be lost.
# May have: all_back, to restore the usual order of hosts although nothing is lost.
- name: commits | reorder_senders | Let the standbys try a member that hangs last
  fraiseql.resilience.demotion:
    state: reconnected
  delegate_to: "{{ item }}"
  loop: "{{ cluster.members | map(attribute='name') | difference(gone) | sort }}"
  when: cluster.engine == 'manual' and (gone | length > 0 or all_back | default(false))
  ignore_unreachable: true
  # The wait that follows names each standby that does not stream.
  failed_when: false
