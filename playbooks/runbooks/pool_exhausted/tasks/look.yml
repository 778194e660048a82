---
# Included on the observer. Reads the full pools of each gateway from its health agent, at most two seconds old. Sets: pools. Each has gateway,
# name (database/user), the seconds of the longest wait, whether that is too long, its target (primary or standbys), and its name there.
- name: look | Read the PgBouncer pools of each gateway
  ansible.builtin.uri:
    url: "{{ resilience_layout.hosts[gateway].agent }}/healthz"
    status_code: [200, 503]
    return_content: true
    timeout: 5
    # The observer may use a proxy for the internet. That proxy cannot reach the gateways.
    use_proxy: false
  loop: "{{ resilience_layout.gateways }}"
  loop_control:
    loop_var: gateway
  register: gateways_asked
  check_mode: false

- name: look | Check that every gateway reported its PgBouncer pools
  fraiseql.resilience.require:
    that: blind | length == 0
    message: >-
      Could not read the PgBouncer pools of {{ blind | join(', ') }}
    next_step: >-
      check that PgBouncer runs on {{ blind | join(', ') }}, and that health_details_networks includes {{ inventory_hostname }}
  vars:
    blind: >-
      {%- set found = [] -%}
      {%- for one in gateways_asked.results if 'pgbouncer:clients' not in (one.content | from_json).checks | default({}) -%}
      {%- set _ = found.append(one.gateway) -%}
      {%- endfor -%}
      {{ found }}

- name: look | Store the PgBouncer pools of all gateways in a variable
  ansible.builtin.set_fact:
    pools: >-
      {%- set found = [] -%}
      {%- for one in gateways_asked.results -%}
      {%- for pool in (one.content | from_json).checks['pgbouncer:waiting'] | default([]) -%}
      {%- set seen = {'gateway': one.gateway, 'name': pool.componentId, 'seconds': pool.observedValue,
                      'waits': pool.status != 'pass', 'said': pool.output, 'leads_to': 'primary', 'there': pool.componentId} -%}
      {%- for database in resilience_layout.hosts[one.gateway].settings.gateway_readonly_databases
          if pool.componentId.startswith(database ~ '_readonly/') -%}
      {%- set role = pool.componentId[(database ~ '_readonly/') | length:] -%}
      {%- set _ = seen.update({'leads_to': 'standbys', 'there': database ~ '/' ~ role}) -%}
      {%- endfor -%}
      {%- set _ = found.append(seen) -%}
      {%- endfor -%}
      {%- endfor -%}
      {{ found }}
