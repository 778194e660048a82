---
# Included on the observer. Starts probe clients that write through the gateway, and measures the outage that they see. May have: probe_name;
# patience_seconds, after which a client gives up an attempt; longest_seconds, after which the clients stop by themselves.
#
# A client that waits has not failed. The gateway refuses it after gateway_query_wait_seconds, and the ledger then says so; a probe
# that gives up earlier reports a slow host as a failed transaction. Where an outage is measured, patience_seconds is short, since
# an attempt that hangs hides the moment at which the service is back.
- name: common | start_probe | Compare the observer's clock with the control node's
  fraiseql.resilience.rto_timer:
    sync_with: observer

- name: common | start_probe | Stop probe clients of an earlier run
  fraiseql.resilience.recovery_probe:
    name: "{{ probe_name | default(omit) }}"
    state: stopped

- name: common | start_probe | Start probe clients that write through the gateway
  fraiseql.resilience.recovery_probe:
    name: "{{ probe_name | default(omit) }}"
    state: started
    interval_seconds: "{{ resilience_probe_interval_seconds | default(omit) }}"
    clients: "{{ resilience_probe_clients | default(omit) }}"
    attempt_deadline_seconds: "{{ patience_seconds | default(gateway_seconds | int + 5) }}"
    max_seconds: "{{ longest_seconds | default(omit) }}"
    api: "{{ requests }}"
  register: resilience_probe
  vars:
    # As users do: to each host of the application, or to one address for all of them.
    requests: >-
      {%- set found = [] -%}
      {%- for host in resilience_layout.applications | map('extract', hostvars) -%}
      {%- set place = resilience_layout.hosts[host.inventory_hostname].place -%}
      {%- set ready = host.application_readiness_url | default('') | regex_replace('//(localhost|127[.][0-9.]+|\\[::1\\])', '//' ~ place) -%}
      {%- set _ = found.append({'url': host.application_users_url | default(ready, true), 'body': host.application_users_body | default({})}) -%}
      {%- endfor -%}
      {{ found | selectattr('url') | unique }}
    gateway_seconds: >-
      {{ (resilience_layout.gateways or [inventory_hostname]) | map('extract', resilience_layout.hosts, ['settings', 'gateway_query_wait_seconds']) | max }}
