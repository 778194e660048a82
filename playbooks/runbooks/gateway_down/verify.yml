---
# Check that a commit through the gateway succeeds, and that the cluster behind it is healthy. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether clients can write through the gateways
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(30) }}"
      register: cluster

    - name: Log in as an application at the gateways
      ansible.builtin.include_tasks: ../../tasks/common/try_application_login.yml
      vars:
        members: []

    - name: Check that clients can log in and the cluster is healthy
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - "{{ application_session }}"
          - name: the_cluster_is_well
            verdict: "{{ cluster.verdict }}"
            reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default('every member streams', true) }}"
