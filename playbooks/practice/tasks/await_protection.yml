---
# Included on the observer before a drill kills the primary. Needs: cluster.
- name: await_protection | Check that commits on the primary wait for a standby
  fraiseql.resilience.require:
    that: waits or cluster.engine == 'patroni' or resilience_layout.hosts[cluster.primary].settings.resilience_protection == 'async'
    message: Commits on {{ cluster.primary }} wait for no standby, so the recovery of this drill would refuse
    next_step: move the primary to a region that has a synchronous standby
    next_playbook: failback
  vars:
    waits: "{{ (cluster.members | selectattr('name', '==', cluster.primary) | first).synchronous_standby_names | length > 0 }}"
