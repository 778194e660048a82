---
# Included on the observer before a restore, if Patroni manages the cluster. Pauses Patroni, so that it does not fail over while all
# members stop. The pause ends when the cluster's state is removed from etcd. Needs: cluster.
- name: engine_patroni | pause | Pause Patroni so that it does not fail over
  fraiseql.resilience.patroni:
    state: paused
  delegate_to: "{{ cluster.primary or cluster.members | selectattr('ssh_answers') | map(attribute='name') | first }}"
  when: cluster.patroni.seen
