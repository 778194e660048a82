---
# Included on the observer. Checks that an application can log in and run a query at each gateway and at these members. Where it may
# write, it commits a transaction without a row. Needs: members. Sets: application_session, as a check for judge_checks.yml.
- name: common | try_application_login | Read the observer's settings
  ansible.builtin.slurp:
    src: /etc/fraiseql-resilience/observer.json
  register: observer_knows

- name: common | try_application_login | Log in as an application at gateways and members
  ansible.builtin.command:
    argv:
      - timeout
      - "10"
      - psql
      - -XAtq
      - --command=SELECT CASE WHEN NOT pg_is_in_recovery() THEN pg_logical_emit_message(true, 'resilience', '') END
  # These variables allow any character in a name. In a connection string, a name would end at a space.
  environment:
    PGHOST: "{{ place.address }}"
    PGPORT: "{{ place.port }}"
    PGDATABASE: "{{ knows.gateway.database }}"
    PGUSER: "{{ knows.probe_user }}"
    PGPASSFILE: "{{ knows.pgpass }}"
    # Standbys and other programs of the cluster verify the certificate, too.
    PGSSLMODE: "{{ 'verify-full' if place.name in members else knows.gateway.sslmode }}"
    PGSSLROOTCERT: "{{ knows.ca }}"
    PGCONNECT_TIMEOUT: "5"
  loop: >-
    {{ [{'name': 'the gateway', 'address': knows.gateway.host, 'port': knows.gateway.port}]
       + other_gateways + knows.members | selectattr('name', 'in', members) }}
  loop_control:
    loop_var: place
    label: "{{ place.name }}"
  vars:
    knows: "{{ observer_knows.content | b64decode | from_json }}"
    # The probe takes the first gateway that answers.
    other_gateways: >-
      {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.gateways, name='gateway {name}', address='address', port='gateway_port')
         | rejectattr('address', '==', knows.gateway.host) }}
  register: application_sessions
  # These are the exit codes of psql (error, failed connection, failed statement) and of timeout.
  failed_when: application_sessions.rc not in [0, 1, 2, 3, 124]
  changed_when: false
  check_mode: false

- name: common | try_application_login | Store in a variable whether applications can log in
  ansible.builtin.set_fact:
    application_session:
      name: applications_get_a_session
      verdict: "{{ 'passed' if refused | length == 0 else 'failed' }}"
      reason: "{{ refused | join('; ') | default('each of ' ~ application_sessions.results | length ~ ' members and gateways accepts logins', true) }}"
  vars:
    refused: >-
      {%- set found = [] -%}
      {%- for one in application_sessions.results if one.rc != 0 -%}
      {%- set said = one.stderr_lines | first | default('no answer within 10 s') -%}
      {%- set _ = found.append(one.place.name ~ ': ' ~ said) -%}
      {%- endfor -%}
      {{ found }}
