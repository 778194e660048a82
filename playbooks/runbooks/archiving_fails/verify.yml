---
# Check that the primary archives with pgBackRest, and that the last attempt did not fail. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether the primary archives WAL
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(30) }}"
      register: cluster

    - name: Check that the primary archives WAL
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: wal_is_archived
            verdict: "{{ cluster.verdict }}"
            reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default('the last attempt to archive succeeded', true) }}"
