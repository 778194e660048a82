---
# Check that no unused slot on the primary keeps WAL. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check the replication slots of the primary
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: List replication slots without a consumer
      ansible.builtin.include_tasks: tasks/look.yml

    - name: Check that every replication slot has a consumer
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: each_slot_has_a_consumer
            verdict: "{{ 'passed' if unused | length == 0 else 'failed' }}"
            reason: >-
              {{ 'no consumer uses ' ~ unused | map(attribute='name') | join(', ') ~ ' on ' ~ cluster.primary if unused
                 else 'each slot on ' ~ cluster.primary ~ ' that retains WAL is in use, or belongs to a member or to pg_receivewal' }}
