---
# Imported on each observer by status and fleet_status. Registers: status_observed.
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
    - name: status_observed | Check whether clients can write through each gateway, and read every member
      fraiseql.resilience.status_info:
        function: observer
        cluster: "{{ resilience_cluster }}"
        evidence: "{{ hostvars.localhost.resilience_evidence_directory | default(resilience_evidence_directory) | default(omit) }}"
        copies: "{{ resilience_evidence_copies_directory | default(omit) }}"
        gateways: "{{ resilience_client_gateways | default(known_gateways) }}"
        login: "{{ resilience_client_login | default(omit) }}"
        roles: >-
          {%- set found = [] -%}
          {%- for user in gateways | map('extract', hostvars) | map(attribute='gateway_users', default=[]) | flatten -%}
          {%- set _ = found.append(user.name | fraiseql.resilience.login_role(user.password_generation | default(1))) -%}
          {%- endfor -%}
          {{ found | unique }}
        timeout: "{{ resilience_client_timeout | default(omit) }}"
      register: status_observed
  rescue:
    - name: status_observed | Report why the observer cannot read the cluster's state
      ansible.builtin.debug:
        msg: "{{ status_observed.msg }}"
