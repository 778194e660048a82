---
# Check that a commit through the gateway succeeds, and that all standbys and pg_receivewal stream. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether a synchronous standby confirms commits
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(30) }}"
      register: cluster

    - name: Commit a transaction as an application
      ansible.builtin.include_tasks: ../../tasks/common/try_application_login.yml
      vars:
        members: []

    - name: Check that a synchronous standby confirms commits
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - "{{ application_session }}"
          - name: commits_are_confirmed
            verdict: "{{ cluster.verdict }}"
            reason: >-
              {{ cluster.hazards | map(attribute='detail') | join('; ') | default('all standbys and pg_receivewal stream', true) }}
