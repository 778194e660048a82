---
# Show whether clients can write, and whether the cluster could be recovered now: one screen, and a JSON document. Nothing is changed, but
# one transaction without a row is committed through each gateway.
#
#   ansible-playbook fraiseql.resilience.status -e resilience_cluster=orders
#   … -e resilience_status_file=status.json
#   … -e resilience_verification_days=2      how old the last restore of a backup may be; 7 by default
#   … -e resilience_client_timeout=30        seconds that a commit may take; 10 by default
#
# If this collection did not set up your gateways, name them with resilience_client_gateways, a list of {name, host, port}. Set
# resilience_client_login to the login of an application: {user, password, database}.
#
# The playbook fails unless the verdict is passed. A check that cannot run is unknown, and then the playbook fails too.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Read the cluster's state from all observers
  hosts: "resilience_observers_{{ resilience_cluster | default('') }}"
  gather_facts: false
  ignore_unreachable: true
  vars:
    gateways: "{{ groups['resilience_gateways_' ~ resilience_cluster] | default([]) | sort }}"
    known_gateways: >-
      {%- set found = [] -%}
      {%- for host in gateways -%}
      {%- set address = hostvars[host].resilience_address | default(host) -%}
      {%- set agent = 'http://%s:%s' | format(address | regex_replace('^(.*:.*)$', '[\\1]'), hostvars[host].health_port | default(8008)) -%}
      {%- set _ = found.append({'name': host, 'host': address, 'port': hostvars[host].gateway_port | default(6432), 'agent': agent}) -%}
      {%- endfor -%}
      {{ found }}
  tasks:
    - name: Read the cluster's state, or report why the observer cannot
      block:
        - name: Check whether clients can write through each gateway
          fraiseql.resilience.client_write_info:
            gateways: "{{ resilience_client_gateways | default(known_gateways) }}"
            login: "{{ resilience_client_login | default(omit) }}"
            roles: >-
              {%- set found = [] -%}
              {%- for user in gateways | map('extract', hostvars) | map(attribute='gateway_users', default=[]) | flatten -%}
              {%- set _ = found.append(user.name | fraiseql.resilience.login_role(user.password_generation | default(1))) -%}
              {%- endfor -%}
              {{ found | unique }}
            timeout: "{{ resilience_client_timeout | default(omit) }}"
          register: writes
          vars:
            # Ansible would write a password with a backslash to the system log.
            ansible_no_target_syslog: true

        - name: Read the state of every member
          fraiseql.resilience.cluster_info:
          register: cluster
      rescue:
        - name: Report why the observer cannot read the cluster's state
          ansible.builtin.debug:
            msg: "{{ cluster.msg | default(writes.msg) }}"

- name: Read the recovery window of the repositories
  # A cluster that this collection did not set up may have no repository hosts.
  hosts: "{{ groups['resilience_repositories_' ~ resilience_cluster | default('')] | default([]) }}"
  gather_facts: false
  ignore_unreachable: true
  vars:
    resilience_objectives_default: {rto_seconds: 3600, rpo_seconds: 300}
  tasks:
    - name: Read the recovery window of the repositories or report the error
      block:
        - name: Read the recovery window of the repositories
          fraiseql.resilience.recovery_window_info:
            stanza: "{{ resilience_stanza | default(resilience_cluster) }}"
          register: window

        - name: Forecast how long a restore of the cluster takes
          fraiseql.resilience.recovery_forecast:
            stanza: "{{ resilience_stanza | default(resilience_cluster) }}"
            objectives: "{{ resilience_objectives | default(resilience_objectives_default) }}"
            windows: "{{ window.windows }}"
          register: forecast
      rescue:
        - name: Report why the repositories cannot be read
          ansible.builtin.debug:
            msg: "{{ forecast.msg | default(window.msg) }}"

- name: Show the cluster's status
  hosts: localhost
  gather_facts: false
  vars:
    resilience_objectives_default: {rto_seconds: 3600, rpo_seconds: 300}
    observers: "{{ groups['resilience_observers_' ~ resilience_cluster] }}"
    looked: "{{ observers | map('extract', hostvars) | selectattr('cluster.verdict', 'defined') }}"
    # If one observer cannot reach a host, another observer may.
    observer: >-
      {{ ((looked | rejectattr('cluster.primary', 'none') + looked) | map(attribute='inventory_hostname') + observers) | first }}
    repository: "{{ groups['resilience_repositories_' ~ resilience_cluster] | default([]) | first | default('') }}"
  tasks:
    - name: Read the evidence of earlier drills
      ansible.builtin.import_tasks: tasks/evidence_copies.yml
      vars:
        copies_state: read
        copies_operations: [drill]

    - name: Show the cluster's status
      fraiseql.resilience.readiness_info:
        name: "{{ resilience_cluster }}"
        writes: "{{ hostvars[observer].writes | default(omit) }}"
        monitored: "{{ hostvars[observer].resilience_monitoring | default(false) }}"
        cluster: "{{ hostvars[observer].cluster | default(omit) }}"
        window: "{{ (hostvars[repository] | default({})).window | default(omit) }}"
        forecast: "{{ (hostvars[repository] | default({})).forecast | default(omit) }}"
        objectives: "{{ hostvars[observer].resilience_objectives | default(resilience_objectives_default) }}"
        directory: "{{ resilience_evidence_directory | default('evidence') }}"
        verification_days: "{{ hostvars[observer].resilience_verification_days | default(omit) }}"
      register: ready

    - name: Write the cluster's status to a file
      ansible.builtin.copy:
        content: "{{ ready.status | to_nice_json }}\n"
        # A relative path starts at the user's working directory, not at the playbook's folder.
        dest: "{{ resilience_status_file | ansible.builtin.realpath }}"
        mode: "0644"
      vars:
        ansible_become: false
      when: resilience_status_file is defined

    - name: Pass the cluster's status to the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_status: "{{ ready.status }}"

    - name: Check that clients can write and the cluster can be recovered
      fraiseql.resilience.require:
        that: ready.verdict == 'passed'
        message: "Not every recovery check of {{ resilience_cluster }} passed. {{ ready.summary }}"
        next_playbook: "{{ ready.status.next_playbook | default(omit, true) }}"
