---
# Check that every health agent answers requests from other hosts. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check the health agents of all hosts
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    watched: >-
      {{ resilience_layout.hosts.values() | selectattr('roles', 'contains', 'health') | map(attribute='name') }}
    silent: "{{ agents.results | rejectattr('status', '==', 200) | map(attribute='item') }}"
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(30) }}"
      register: cluster

    - name: Ask each health agent whether it runs
      ansible.builtin.uri:
        url: "{{ resilience_layout.hosts[item].agent }}/livez"
        # -1 means that the host cannot be reached. A later task reports it.
        status_code: [-1, 200]
        timeout: 3
        use_proxy: false
      loop: "{{ watched }}"
      register: agents
      changed_when: false
      check_mode: false

    - name: Check that every health agent answers and the cluster is healthy
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: every_agent_answers
            verdict: "{{ 'passed' if silent | length == 0 else 'failed' }}"
            reason: "{{ silent | join(', ') ~ ' did not answer' if silent else 'the agents of ' ~ watched | join(', ') ~ ' answer' }}"
          - name: the_cluster_is_well
            verdict: "{{ cluster.verdict }}"
            reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default('every member streams', true) }}"
