---
# Included on the observer after a rejoin. Needs: cluster, history_unasked. Registers: repositories, cluster, repaired.
- name: rejoin | repair_repositories | Copy missing WAL to the stores that a recovery has left out
  fraiseql.resilience.pgbackrest_repository:
    stanza: "{{ resilience_layout.stanza }}"
    repo: "{{ item.1 }}"
    state: present
    refill_from: "{{ resilience_layout.repos }}"
    timeout: 30
  delegate_to: "{{ item.0 | default(inventory_hostname) }}"
  loop: "{{ running | product(resilience_layout.repos[1:]) }}"
  vars: &running
    running: >-
      {{ [cluster.primary] + (cluster.members | selectattr('standing', '==', 'standby') | selectattr('ssh_answers')
         | map(attribute='name') | list) }}

- name: rejoin | repair_repositories | Copy missing WAL to the returned repository
  fraiseql.resilience.pgbackrest_repository:
    stanza: "{{ resilience_layout.stanza }}"
    repo: 1
    state: present
    refill_from: "{{ resilience_layout.repos }}"
  # Run this on all members, because an earlier run may have changed another member than today's primary. Ansible evaluates this host even
  # if it skips the task.
  delegate_to: "{{ item | default(inventory_hostname) }}"
  loop: "{{ running }}"
  vars: *running
  register: repositories

- name: rejoin | repair_repositories | Check whether pg_receivewal streams
  fraiseql.resilience.cluster_info:
    healthy_within: "{{ resilience_rejoin_patience_seconds | default(20) if compared else 0 }}"
    counted: [receiver_away, no_primary]
  vars: &compared
    # A host that did not answer before may have a newer history.
    compared: "{{ resilience_layout.repository_hosts | difference(history_unasked) | length > 0 }}"
  register: cluster
  when: not ansible_check_mode

# pg_receivewal leaves an abandoned timeline by itself. If it has a newer one, a person has accepted its loss by now.
- name: rejoin | repair_repositories | Repair pg_receivewal if it does not stream
  fraiseql.resilience.received_wal:
    state: repaired
  delegate_to: "{{ resilience_layout.reader }}"
  # If the repository host is lost, the next run repairs pg_receivewal.
  ignore_unreachable: true
  register: repaired
  vars: *compared
  when: not ansible_check_mode and compared and cluster.hazards | selectattr('code', '==', 'receiver_away') | length > 0
