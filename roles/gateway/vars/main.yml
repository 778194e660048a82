---
# The cluster's members with address and port, in a fixed order.
__gateway_members: >-
  {%- set members = [] -%}
  {%- for host in groups[resilience_cluster] | intersect(groups[resilience_members_group]) | sort -%}
  {%- set _ = members.append({
        'name': host,
        'address': hostvars[host].resilience_address | default(host),
        'port': hostvars[host].resilience_postgresql_port | default(resilience_postgresql_port) | int}) -%}
  {%- endfor -%}
  {{ members }}
# The hosts of the application that HAProxy routes to, with the parts of their readiness address.
__gateway_applications: >-
  {%- set found = [] -%}
  {%- for host in groups[resilience_cluster] | intersect(groups[resilience_applications_group] | default([])) | sort
        if gateway_application_port | int > 0 -%}
  {%- set url = hostvars[host].application_readiness_url | default('') | urlsplit -%}
  {%- set _ = found.append({
        'name': host, 'address': hostvars[host].resilience_address | default(host), 'scheme': url.scheme, 'port': url.port or 80,
        'path': (url.path or '/') ~ ('?' ~ url.query if url.query else '')}) -%}
  {%- endfor -%}
  {{ found }}
# Users of the application have a limit of their own, so that they cannot take the connections that PgBouncer needs.
__gateway_application_connections: 1000
# Whether PgBouncer looks up SCRAM secrets in PostgreSQL. PgBouncer 1.18 (Debian 12) can do that only in the client's own database, whose
# owner could forge the answer.
__gateway_asks: "{{ ansible_facts['distribution_major_version'] | default('') != '12' }}"
# Settings that PgBouncer sets for each client, so that the SET of one client does not reach others. This needs PgBouncer 1.20, as the
# lookup does, and a setting that PostgreSQL reports.
__gateway_tracked: >-
  {{ ['IntervalStyle', 'default_transaction_read_only'] + (['search_path'] if resilience_postgresql_version | int >= 18 else [])
     if __gateway_asks else [] }}
# Describes the gateway for programs on this host (/etc/fraiseql-resilience/gateway.json). One expression, because ansible-core before
# 2.19 turns numbers in separate templates into text.
__gateway_descriptor: >-
  {{ {'cluster': resilience_cluster,
      'members': __gateway_members,
      'pgbouncer': {'socket_dir': '/var/run/postgresql', 'port': gateway_port | int, 'admin_user': 'pgbouncer'},
      'haproxy': {'host': gateway_haproxy_address, 'port': gateway_primary_port | int,
                  'stats_socket': '/run/haproxy/admin.sock'},
      'monitor_user': resilience_monitor_user ~ __resilience_turn,
      'lookup_user': 'resilience_lookup' ~ __resilience_turn,
      'pgpass': '/etc/fraiseql-resilience/gateway' ~ __resilience_turn ~ '.pgpass',
      'ca': __resilience_tls ~ '/ca.crt'} }}
__gateway_max_connections: >-
  {{ hostvars[__gateway_members[0].name].postgresql_max_connections | default(200) | int if __gateway_members else 0 }}
__gateway_count: "{{ groups[resilience_gateways_group] | default([]) | select('in', groups[resilience_cluster]) | length }}"
# Limits with which clients would fail, each with the reason.
__gateway_limits_wrong: >-
  {%- set ports = [gateway_port, gateway_primary_port, gateway_readonly_port, gateway_metrics_port] | map('int') -%}
  {%- set limits = [
        [ports | unique | length == 4,
         'two of gateway_port, gateway_primary_port, gateway_readonly_port and gateway_metrics_port are the same'],
        [gateway_application_port | int not in ports,
         'gateway_application_port is %s, but the gateway already uses this port' | format(gateway_application_port)],
        [gateway_application_port | int == 0 or __gateway_applications | map(attribute='scheme') | unique == ['http']
         and __gateway_applications | map(attribute='path') | unique | length == 1,
         'gateway_application_port needs hosts of the application whose application_readiness_url has http:// and the same path'],
        [gateway_check_timeout_ms | int >= 50,
         'gateway_check_timeout_ms is %s, so a busy primary would count as lost. Possible: 50 or more' | format(gateway_check_timeout_ms)],
        [gateway_query_wait_seconds | int >= 5,
         'gateway_query_wait_seconds is %s, so clients would fail in a switchover. Possible: 5 or more'
         | format(gateway_query_wait_seconds)],
        [0 < gateway_server_login_retry_seconds | float <= 5,
         'gateway_server_login_retry_seconds is %s, so clients would wait long for a new primary. Possible: above 0, at most 5'
         | format(gateway_server_login_retry_seconds)],
        [0 < gateway_pool_size | int * __gateway_count | int < __gateway_max_connections | int,
         'gateway_pool_size is %s on %s gateways, but PostgreSQL accepts %s connections in all (postgresql_max_connections)'
         | format(gateway_pool_size, __gateway_count, __gateway_max_connections)],
        [gateway_haproxy_max_connections | int >= 2 * gateway_pool_size | int,
         'gateway_haproxy_max_connections is %s, but PgBouncer may need more. Possible: twice gateway_pool_size (%s) or more'
         | format(gateway_haproxy_max_connections, gateway_pool_size)]] -%}
  {{ limits | rejectattr(0) | map(attribute=1) }}
