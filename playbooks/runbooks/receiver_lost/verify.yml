---
# Check that pg_receivewal gets the primary's WAL. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether pg_receivewal streams from the primary
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(30) }}"
      register: cluster

    - name: Check that pg_receivewal streams from the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          # A cluster without pg_receivewal would pass the second check.
          - name: there_is_a_receiver
            verdict: "{{ 'passed' if resilience_layout.receivers | length > 0 else 'failed' }}"
            reason: >-
              {{ resilience_layout.receivers | map(attribute='name') | join(', ')
                 | default(resilience_cluster ~ ' does not run pg_receivewal (pgbackrest_receiver_enabled)', true) }}
          - name: the_receiver_receives
            verdict: "{{ cluster.verdict }}"
            reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default('all standbys and pg_receivewal stream', true) }}"
