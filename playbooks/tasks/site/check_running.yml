---
# Included on one host of each cluster, for its observer. Needs: observer. Sets: site_obstacle, if the cluster was set up before. It says why
# clients cannot test a new configuration, and is empty if they can.
- name: site | check_running | Check whether clients can test a new configuration
  # Otherwise, Ansible drops all other hosts from the run, although the error is rescued.
  any_errors_fatal: false
  block:
    - name: site | check_running | Read how the cluster was set up
      fraiseql.resilience.shell_info:
        cmd: cat {{ __resilience_layout_file | quote }} 2>/dev/null || true
      register: site_recorded
      ignore_unreachable: true

    - name: site | check_running | Check a cluster that was set up before
      when: site_recorded.stdout | default('') is match('[{]')
      block:
        - name: site | check_running | Read the cluster's state from the observer
          fraiseql.resilience.cluster_info:
            healthy_within: 15
          register: site_seen

        - name: site | check_running | Log in as an application at the gateway
          ansible.builtin.include_tasks:
            file: ../common/try_application_login.yml
            apply:
              delegate_to: "{{ observer }}"
          vars:
            members: []

        - name: site | check_running | Record why an automatic undo is not possible
          ansible.builtin.set_fact:
            site_obstacle: >-
              {{ 'this run also changes: ' ~ rebuilt | join(', ') if rebuilt
                 else 'the cluster is not healthy: ' ~ site_seen.hazards | map(attribute='detail') | join('; ') if site_seen.verdict != 'passed'
                 else 'applications cannot log in: ' ~ application_session.reason if application_session.verdict != 'passed'
                 else '' }}
          vars:
            rebuilt: >-
              {{ __resilience_shape | dict2items | reject('in', site_recorded.stdout | from_json | dict2items) | map(attribute='key')
                 + ([] if site_seen.members | map(attribute='name') | sort == resilience_layout.members | sort else ['members']) }}
  rescue:
    - name: site | check_running | Store in a variable that the observer needs a repair
      ansible.builtin.set_fact:
        site_obstacle: "{{ observer }} cannot read the cluster's state"
