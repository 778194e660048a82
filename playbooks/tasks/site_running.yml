---
# Included on one host of each cluster, for its observer. Needs: observer. Sets: site_obstacle, if the cluster was set up before.
# It says why clients cannot test a new configuration, and is empty if they can.
- name: site_running | Read how the cluster was set up
  fraiseql.resilience.shell_info:
    cmd: cat {{ __resilience_layout_file | quote }} 2>/dev/null || true
  register: site_recorded

- name: site_running | Check a cluster that was set up before
  when: site_recorded.stdout is match('[{]')
  vars:
    rebuilt: >-
      {{ __resilience_layout | dict2items | reject('in', site_recorded.stdout | from_json | dict2items) | map(attribute='key')
         + ([] if site_seen.members | map(attribute='name') | sort == __resilience_members | sort else ['members']) }}
  block:
    - name: site_running | Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: 5
      register: site_seen

    - name: site_running | Log in as an application at the gateway
      ansible.builtin.include_tasks:
        file: application_session.yml
        apply:
          delegate_to: "{{ observer }}"
      vars:
        members: []

    - name: site_running | Store in a variable what prevents a test with clients
      ansible.builtin.set_fact:
        site_obstacle: >-
          {{ 'this run also changes: ' ~ rebuilt | join(', ') if rebuilt
             else 'the cluster is not healthy: ' ~ site_seen.hazards | map(attribute='detail') | join('; ') if site_seen.verdict != 'passed'
             else 'applications cannot log in: ' ~ application_session.reason if application_session.verdict != 'passed'
             else 'this run has --tags' if 'all' not in ansible_run_tags
             else '' }}
  rescue:
    - name: site_running | Store in a variable that the observer needs a repair
      ansible.builtin.set_fact:
        site_obstacle: "{{ observer }} cannot read the cluster's state"

- name: site_running | Warn that the hosts cannot undo a bad change
  ansible.builtin.debug:
    msg: "The hosts of {{ resilience_cluster }} will not undo a bad configuration by themselves, because {{ site_obstacle }}"
  when: site_obstacle | default('') | length > 0
