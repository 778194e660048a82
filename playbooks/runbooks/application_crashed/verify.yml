---
# Check that the application is ready on every host, and that the cluster is healthy. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml
  vars:
    needed_functions: [applications]

- name: Check the application on every host
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    watched: "{{ resilience_layout.applications }}"
    within: "{{ resilience_verify_within | default(30) | int }}"
    told: "{{ answers.results | selectattr('status', 'defined') }}"
    unready: "{{ told | rejectattr('status', '==', 200) | map(attribute='item') }}"
    unknown: "{{ watched | difference(told | map(attribute='item')) }}"
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(30) }}"
      register: cluster

    - name: Store in a variable until when the application may become ready
      ansible.builtin.set_fact:
        application_awaited: "{{ now().timestamp() + within | int }}"

    - name: Ask the application on each host whether it is ready
      ansible.builtin.uri:
        url: "{{ hostvars[item].application_readiness_url }}"
        # Any answer, and -1 for none. A later task reports it.
        status_code: "{{ [-1] + range(100, 600) | list }}"
        timeout: 5
        use_proxy: false
      loop: "{{ watched }}"
      delegate_to: "{{ item }}"
      register: answers
      until: answers.status == 200 or now().timestamp() >= application_awaited | float
      retries: "{{ within | int + 1 }}"
      delay: 1
      ignore_unreachable: true
      changed_when: false
      check_mode: false

    - name: Check that the application is ready and the cluster is healthy
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: the_application_is_ready
            verdict: "{{ 'failed' if unready else 'unknown' if unknown else 'passed' }}"
            reason: >-
              {{ 'the application is not ready on ' ~ unready | join(', ') if unready
                 else 'these hosts cannot be reached: ' ~ unknown | join(', ') if unknown
                 else 'the application is ready on every host' }}
          - name: the_cluster_is_well
            verdict: "{{ cluster.verdict }}"
            reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default('every member streams', true) }}"
