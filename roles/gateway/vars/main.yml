---
# The cluster's members with address and port, in a fixed order.
__gateway_members: >-
  {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.members | sort, name='name', address='address', port='resilience_postgresql_port') }}
__gateway_others: "{{ resilience_layout.gateways | reject('==', inventory_hostname) }}"

# The hosts of the application that HAProxy routes to, with their readiness address.
__gateway_applications: >-
  {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.applications | sort if gateway_application_port | int > 0 else [],
       name='name', address='address') }}
__gateway_ready: >-
  {{ __gateway_applications | map(attribute='name') | map('extract', hostvars) | map(attribute='application_readiness_url', default='') }}
__gateway_urls: "{{ __gateway_ready | map('urlsplit') }}"
__gateway_paths: "{{ __gateway_ready | map('regex_replace', '^[^/]*//[^/?]*/?', '/') | unique }}"
# Users of the application have a limit of their own, so that they cannot take the connections that PgBouncer needs.
__gateway_application_connections: 1000
# In check mode, PgBouncer may not be installed yet.
__gateway_version: "{{ __gateway_pgbouncer.stdout | default('1.24', true) }}"
# Whether PgBouncer looks up SCRAM secrets in PostgreSQL. Before version 1.20, it can do that only in the client's own database, whose
# owner could forge the answer.
__gateway_asks: "{{ __gateway_version is version('1.20', '>=') }}"
# Whether PgBouncer can keep the statements that drivers prepare. Before version 1.24, it does not by default.
__gateway_prepares: "{{ __gateway_version is version('1.21', '>=') }}"
# Settings that PgBouncer sets for each client, so that the SET of one client does not reach others. This needs PgBouncer 1.20, as the
# lookup does, and a setting that PostgreSQL reports.
__gateway_tracked: >-
  {{ ['IntervalStyle', 'default_transaction_read_only'] + (['search_path'] if resilience_postgresql_version | int >= 18 else [])
     if __gateway_asks else [] }}
# Describes the gateway for programs on this host (/etc/fraiseql-resilience/gateway.json).
__gateway_descriptor:
  cluster: "{{ resilience_cluster }}"
  members: "{{ __gateway_members }}"
  pgbouncer: {socket_dir: /var/run/postgresql, port: "{{ gateway_port | int }}", admin_user: pgbouncer}
  haproxy: {host: "{{ gateway_haproxy_address }}", port: "{{ gateway_primary_port | int }}", stats_socket: /run/haproxy/admin.sock}
  monitor_user: "{{ resilience_host.logins.monitor }}"
  lookup_user: "{{ resilience_host.logins.lookup }}"
  pgpass: "/etc/fraiseql-resilience/gateway{{ resilience_host.turn }}.pgpass"
  ca: "{{ resilience_host.tls.ca }}"
__gateway_max_connections: "{{ resilience_layout.hosts[resilience_layout.members | min].settings.postgresql_max_connections }}"
__gateway_ports: "{{ [gateway_port, gateway_primary_port, gateway_readonly_port, gateway_metrics_port] | map('int') }}"
# Outside of these limits, clients would fail.
__gateway_limits:
  - holds: "{{ __gateway_ports | unique | length == 4 }}"
    otherwise: two of gateway_port, gateway_primary_port, gateway_readonly_port and gateway_metrics_port are the same
  - holds: "{{ gateway_application_port | int not in __gateway_ports }}"
    otherwise: gateway_application_port is {{ gateway_application_port }}, but the gateway already uses this port
  - holds: "{{ gateway_application_port | int == 0 or __gateway_urls | map(attribute='scheme') | unique == ['http'] and __gateway_paths | length == 1 }}"
    otherwise: gateway_application_port needs hosts of the application whose application_readiness_url has http:// and the same path
  - holds: "{{ resilience_probe_database not in gateway_session_databases }}"
    otherwise: gateway_session_databases has the probe's database, so each switchover would disconnect the probe
  - holds: "{{ gateway_check_timeout_ms | int >= 50 }}"
    otherwise: "gateway_check_timeout_ms is {{ gateway_check_timeout_ms }}, so a busy primary would count as lost. Possible: 50 or more"
  - holds: "{{ gateway_query_wait_seconds | int >= 5 }}"
    otherwise: "gateway_query_wait_seconds is {{ gateway_query_wait_seconds }}, so clients would fail in a switchover. Possible: 5 or more"
  - holds: "{{ 0 < gateway_server_login_retry_seconds | float <= 5 }}"
    otherwise: >-
      gateway_server_login_retry_seconds is {{ gateway_server_login_retry_seconds }}, so clients would wait long for a new primary.
      Possible: above 0, at most 5
  - holds: "{{ 0 < gateway_pool_size | int * resilience_layout.gateways | length < __gateway_max_connections }}"
    otherwise: >-
      gateway_pool_size is {{ gateway_pool_size }} on {{ resilience_layout.gateways | length }} gateways, but PostgreSQL accepts
      {{ __gateway_max_connections }} connections in all (postgresql_max_connections)
  - holds: "{{ gateway_haproxy_max_connections | int >= 2 * gateway_pool_size | int }}"
    otherwise: >-
      gateway_haproxy_max_connections is {{ gateway_haproxy_max_connections }}, but PgBouncer may need more. Possible: twice
      gateway_pool_size ({{ gateway_pool_size }}) or more
__gateway_limits_wrong: "{{ __gateway_limits | rejectattr('holds') | map(attribute='otherwise') }}"
