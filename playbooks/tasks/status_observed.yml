---
# Imported on each observer by status and fleet_status. Registers: writes, cluster.
- name: status_observed | Read the cluster's state, or report why the observer cannot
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
  block:
    - name: status_observed | Check whether clients can write through each gateway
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

    - name: status_observed | Read the state of every member
      fraiseql.resilience.cluster_info:
      register: cluster
  rescue:
    - name: status_observed | Report why the observer cannot read the cluster's state
      ansible.builtin.debug:
        msg: "{{ cluster.msg | default(writes.msg) }}"
