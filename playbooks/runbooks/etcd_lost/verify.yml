---
# Check that each host of etcd is healthy, and that the primary holds the leader lock there. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether Patroni can use etcd
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    expected: "{{ ['leader=' ~ cluster.primary] + cluster.members | selectattr('standing', 'in', ['primary', 'standby']) | map(attribute='name') }}"
  tasks:
    - name: Set one deadline for all hosts of etcd
      ansible.builtin.set_fact:
        etcd_deadline: "{{ now().timestamp() + resilience_verify_within | default(90) | int }}"

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(90) }}"
        counted: [no_primary, two_primaries, patroni_unseen, patroni_no_leader, patroni_leader_differs]
      register: cluster

    # Patroni's REST API answers from its cache, and so also without etcd.
    - name: Read the leader and the members on each host of etcd
      fraiseql.resilience.shell_info:
        cmd: |
          export ETCDCTL_API=3 ETCDCTL_USER="root:$(cat /etc/fraiseql-resilience/etcd.password)"
          export ETCDCTL_CACERT={{ host.tls.ca | quote }} ETCDCTL_CERT={{ host.tls.cert | quote }} ETCDCTL_KEY={{ host.tls.key | quote }}
          export ETCDCTL_ENDPOINTS=https://{{ host.place }}:{{ host.settings.etcd_client_port }}
          # With an alarm, etcd still answers, but takes no change.
          if ! alarms=$(etcdctl alarm list) || [ -n "$alarms" ]; then exit 0; fi
          etcdctl get --print-value-only {{ prefix }}/leader | sed 's/^/leader=/'
          etcdctl get --keys-only --prefix {{ prefix }}/members/ | sed 's|.*/||'
          true
      vars:
        host: "{{ resilience_layout.hosts[item] }}"
        prefix: "{{ ('/service/' ~ resilience_cluster) | quote }}"
      loop: "{{ resilience_layout.etcd }}"
      delegate_to: "{{ item }}"
      ignore_unreachable: true
      register: known
      until: known.stdout_lines | default([]) is superset(expected) or now().timestamp() > etcd_deadline
      retries: "{{ resilience_verify_within | default(90) }}"
      delay: 2

    - name: Check that each host of etcd knows the primary and the standbys
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        agreeing: >-
          {{ known.results | selectattr('stdout_lines', 'defined') | selectattr('stdout_lines', 'superset', expected) | map(attribute='item') }}
        checks:
          - name: etcd_knows_the_cluster
            verdict: "{{ 'passed' if agreeing | length > 0 and agreeing == resilience_layout.etcd else 'failed' }}"
            reason: >-
              {{ agreeing | length }} of {{ resilience_layout.etcd | length }} hosts of etcd have no alarm, and know the primary's lock and
              each member that runs
          - name: patroni_has_one_leader
            verdict: "{{ cluster.verdict }}"
            reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default(cluster.primary ~ ' is the leader', true) }}"
