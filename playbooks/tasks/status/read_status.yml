---
# Imported on observers and repository hosts by status and fleet_status. Needs: status_hosts, the cluster's hosts by function.
# May have: status_seconds, the timeout of the task. Registers: status_read.
- name: status | read_status | Read the cluster's status, or report why the host cannot
  vars:
    resilience_objectives_default: {rto_seconds: 3600, rpo_seconds: 300}
    observes: "{{ inventory_hostname in status_hosts.observers }}"
    stores: "{{ inventory_hostname in status_hosts.repositories }}"
    gateways: "{{ status_hosts.gateways | sort if observes else [] }}"
    known_gateways: >-
      {%- set found = [] -%}
      {%- for host in gateways -%}
      {%- set address = hostvars[host].resilience_address | default(host) -%}
      {%- set agent = 'http://%s:%s' | format(address | regex_replace('^(.*:.*)$', '[\\1]'), hostvars[host].health_port | default(8008)) -%}
      {%- set _ = found.append({'name': host, 'host': address, 'port': hostvars[host].gateway_port | default(6432), 'agent': agent}) -%}
      {%- endfor -%}
      {{ found }}
  block:
    - name: status | read_status | Read the cluster's status from this host
      fraiseql.resilience.status_info:
        function: "{{ (['observer'] if observes else []) + (['repository'] if stores else []) }}"
        cluster: "{{ resilience_cluster }}"
        evidence: "{{ hostvars.localhost.resilience_evidence_directory | default(resilience_evidence_directory) | default(omit) }}"
        copies: "{{ resilience_evidence_copies_directory | default(omit) }}"
        gateways: "{{ resilience_client_gateways | default(known_gateways) if observes else omit }}"
        login: "{{ resilience_client_login | default(omit) if observes else omit }}"
        roles: >-
          {%- set found = [] -%}
          {%- for user in gateways | map('extract', hostvars) | map(attribute='gateway_users', default=[]) | flatten -%}
          {%- set _ = found.append(user.name | fraiseql.resilience.login_role(user.password_generation | default(1))) -%}
          {%- endfor -%}
          {{ found | unique }}
        timeout: "{{ resilience_client_timeout | default(omit) }}"
        stanza: "{{ resilience_stanza | default(omit) }}"
        objectives: "{{ resilience_objectives | default(resilience_objectives_default) }}"
        # A repository that hangs must not cost the answer of the observer on the same host.
        repository_within: "{{ 0.8 * status_seconds | float if status_seconds is defined else omit }}"
      register: status_read
  rescue:
    - name: status | read_status | Report why the host cannot read the cluster's status
      ansible.builtin.debug:
        msg: "{{ status_read.msg }}"
