---
# Imported on observers and repository hosts by status and fleet_status.
# May have: status_seconds, the timeout of the task. Registers: status_read.
- name: status | read_status | Read the cluster's status, or report why the host cannot
  vars:
    observes: "{{ inventory_hostname in resilience_layout.observers }}"
    stores: "{{ inventory_hostname in resilience_layout.backup_hosts }}"
    gateways: "{{ resilience_layout.gateways if observes else [] }}"
    known_gateways: "{{ resilience_layout | fraiseql.resilience.of_hosts(gateways, name='name', host='address', port='gateway_port', agent='agent') }}"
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
        stanza: "{{ resilience_layout.stanza }}"
        objectives: "{{ resilience_layout.objectives }}"
        # A repository that hangs must not cost the answer of the observer on the same host.
        repository_within: "{{ 0.8 * status_seconds | float if status_seconds is defined else omit }}"
      register: status_read
  rescue:
    - name: status | read_status | Report why the host cannot read the cluster's status
      ansible.builtin.debug:
        msg: "{{ status_read.msg }}"
