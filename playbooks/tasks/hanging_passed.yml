---
# Included on the observer, once there is a new primary. Needs: cluster, and gone, the members and pg_receivewal that are known to be lost.
- name: hanging_passed | Let the standbys get past a member that hangs
  fraiseql.resilience.demotion:
    state: reconnected
  delegate_to: "{{ item }}"
  loop: "{{ cluster.members | map(attribute='name') | difference(gone) | sort if cluster.engine == 'manual' and gone else [] }}"
  ignore_unreachable: true
  # The wait that follows names each standby that does not stream.
  failed_when: false
