---
# Check that every standby streams and replays. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether every standby streams and replays WAL
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(60) }}"
      register: cluster

    - name: Check that every standby streams and replays WAL
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: every_standby_replays
            verdict: "{{ cluster.verdict }}"
            reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default('every member streams and replays', true) }}"
