---
# Check that every standby streams. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether every standby streams
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(30) }}"
      register: cluster

    - name: Check that every standby streams
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: every_member_streams
            verdict: "{{ cluster.verdict }}"
            reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default('every member streams', true) }}"
