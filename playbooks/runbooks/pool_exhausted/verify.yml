---
# Check that no client waits for a pool, and that a commit through the gateway succeeds. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check the PgBouncer pools of all gateways
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    waiting: "{{ pools | selectattr('waits') | map(attribute='said') }}"
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: Read the PgBouncer pools of all gateways
      ansible.builtin.include_tasks: tasks/look.yml

    - name: Log in as an application at the gateways
      ansible.builtin.include_tasks: ../../tasks/common/try_application_login.yml
      vars:
        members: []

    - name: Check that no client waits for a PgBouncer pool
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - "{{ application_session }}"
          - name: no_client_waits_for_a_pool
            verdict: "{{ 'passed' if waiting | length == 0 else 'failed' }}"
            reason: "{{ waiting | join('; ') | default('no client waits for a connection of a pool', true) }}"
