---
__health_program: /usr/local/lib/fraiseql-resilience/health_agent
__health_is_member: "{{ 'members' in resilience_host.functions }}"
__health_is_gateway: "{{ 'gateways' in resilience_host.functions }}"
__health_is_observer: "{{ 'observers' in resilience_host.functions }}"
__health_is_application: "{{ 'applications' in resilience_host.functions }}"
__health_heartbeat: "{{ health_heartbeat | bool and resilience_layout.observers | length > 0 and resilience_layout.gateways | length > 0 }}"
__health_keeps_record: "{{ __health_heartbeat | bool and __health_is_observer | bool }}"
__health_keeps_latencies: "{{ health_baselines | bool and (__health_is_member | bool or __health_keeps_record | bool) }}"
# Directories below /var/lib that systemd creates for the agent. The agent can write nowhere else.
# systemd gives them to the agent's user and follows links, so their parent must belong to root.
__health_state: >-
  {{ (['fraiseql-resilience-availability'] if __health_keeps_record | bool else [])
     + (['fraiseql-resilience-latencies'] if __health_keeps_latencies | bool else []) }}
__health_latencies: "{{ '/var/lib/fraiseql-resilience-latencies/' if health_baselines | bool else '' }}"
__health_place: "{{ (health_listen_address | regex_replace('^(.*:.*)$', '[\\1]') ~ ':') if health_listen_address else '' }}"
# The check "clock" compares this host's clock with those of the other hosts.
__health_peers: >-
  {{ resilience_layout | fraiseql.resilience.of_hosts((resilience_layout.members + resilience_layout.gateways + resilience_layout.observers)
     | difference([inventory_hostname]),
       key='name', value='agent') | items2dict }}
# URLs of the members' agents, which report whether their member is primary.
__health_members: "{{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.members, key='name', value='agent') | items2dict }}"
# A login like an application's: as a role without special rights, over TLS, with a password, to a port that applications use.
__health_login:
  kind: login
  database: "{{ resilience_probe_database }}"
  user: "{{ resilience_host.logins.probe }}"
  password: "{{ resilience_probe_password }}"
  sslmode: require
# Hosts that only run the application may have no certificate, and no access to the other agents.
__health_is_ours: "{{ __health_is_member or __health_is_gateway or __health_is_observer }}"
__health_store: "{{ resilience_layout.repositories | selectattr('type', '==', 's3') | first | default({}) }}"
# The default checks, and which hosts get them. A later check replaces an earlier one of the same name.
__health_defaults:
  - wanted: true
    checks:
      memory: {kind: memory}
  - wanted: "{{ __health_is_ours }}"
    checks:
      certificate: {kind: certificates, paths: ["{{ resilience_host.tls.cert }}"]}
      clock: "{{ {'kind': 'clock', 'peers': __health_peers} if __health_peers else none }}"
  # Commits through the gateways, like a client. libpq tries them in this order.
  - wanted: "{{ __health_keeps_record }}"
    checks:
      heartbeat: "{{ __health_login | combine(__health_through_gateways) }}"
  - wanted: "{{ __health_is_observer }}"
    checks:
      primaries: {kind: primaries, members: "{{ __health_members }}"}
  - wanted: "{{ __health_heartbeat and __health_is_member }}"
    checks:
      heartbeat_seen:
        kind: heartbeat_seen
        database: "{{ resilience_probe_database }}"
        user: "{{ resilience_host.logins.probe }}"
        password: "{{ resilience_probe_password }}"
  - wanted: "{{ __health_is_application and application_startup_url | default('') }}"
    checks:
      application_startup: {kind: http, url: "{{ application_startup_url | default('') }}", deadline: 5, seconds: [2, 5]}
  - wanted: "{{ __health_is_application and application_liveness_url | default('') }}"
    checks:
      application_liveness: {kind: http, url: "{{ application_liveness_url | default('') }}", deadline: 5, seconds: [2, 5]}
  - wanted: "{{ __health_is_application and application_readiness_url | default('') }}"
    checks:
      application_readiness: {kind: http, url: "{{ application_readiness_url | default('') }}", deadline: 5, seconds: [2, 5]}
  - wanted: "{{ __health_is_application and application_dependencies | default({}) }}"
    checks:
      application_dependencies: {kind: services, urls: "{{ application_dependencies }}"}
  - wanted: "{{ __health_is_gateway }}"
    checks:
      pgbouncer: {kind: pgbouncer, port: "{{ resilience_host.settings.gateway_port }}"}
      haproxy: {kind: tcp, host: "{{ resilience_host.settings.gateway_haproxy_address }}", port: "{{ resilience_host.settings.gateway_primary_port }}"}
      login: >-
        {{ __health_login | combine({'host': resilience_address, 'port': resilience_host.settings.gateway_port,
                                     'needs': {'pgbouncer': 'hard', 'haproxy': 'hard'}}) }}
      filesystem: {kind: filesystem, paths: [/]}
  - wanted: "{{ __health_is_member }}"
    checks:
      login: "{{ __health_login | combine({'host': resilience_address, 'port': resilience_postgresql_port | int}) }}"
      latency: {kind: latency, baseline: "{{ __health_latencies and __health_latencies ~ 'latency' }}"}
      sessions: {kind: sessions}
      replication: {kind: replication}
      slots: {kind: slots}
      archiving: {kind: archiving}
      transaction_ids: {kind: transaction_ids}
      sequences: {kind: sequences}
      checksums: {kind: checksums}
      configuration: {kind: configuration}
      storage: {kind: storage}
      filesystem: {kind: filesystem, paths: [/, "{{ resilience_host.postgresql.data }}", "{{ resilience_host.postgresql.data }}/pg_wal"]}
      shared_memory: {kind: filesystem, paths: [/dev/shm], free_bytes: [33554432, 8388608]}
  # PostgreSQL itself reports only after a minute that archiving to the object store fails.
  - wanted: "{{ __health_is_member and __health_store }}"
    checks:
      store: {kind: tcp, host: "{{ __health_store.endpoint }}", port: "{{ __health_store.port }}", tls: true, deadline: 5}
  # Changes by hand. These checks read files that only postgres may read.
  - wanted: "{{ health_user == 'postgres' and (__health_is_member or __health_is_gateway) }}"
    checks:
      files: {kind: files}
  - wanted: "{{ health_user == 'postgres' and __health_is_gateway }}"
    checks:
      pgbouncer_settings: {kind: pgbouncer_settings, port: "{{ resilience_host.settings.gateway_port }}", needs: {pgbouncer: hard}}
__health_through_gateways:
  kind: heartbeat
  record: /var/lib/fraiseql-resilience-availability
  baseline: "{{ __health_latencies and __health_latencies ~ 'heartbeat' }}"
  host: "{{ __resilience_entrances | map(attribute='address') | join(',') }}"
  port: "{{ resilience_layout.hosts[resilience_layout.gateway].settings.gateway_port }}"
__health_checks: >-
  {{ __health_defaults | selectattr('wanted') | map(attribute='checks') | combine | combine(health_checks, recursive=true)
     | dict2items | selectattr('value') | items2dict }}
# Content of /etc/fraiseql-resilience/health.json.
__health_configuration:
  service: "{{ inventory_hostname }}"
  member: >-
    {{ {'descriptor': health_descriptor, 'fenced_marker': health_fenced_marker, 'poll_seconds': health_poll_seconds | float,
        'stale_after': health_stale_after | float} if __health_is_member else none }}
  access:
    networks: "{{ health_details_networks }}"
    # Observers may read details, so that people need to ask only an observer.
    hosts: "{{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.observers, '{address}') }}"
    token: "{{ health_token }}"
  tls: >-
    {{ {'address': health_listen_address, 'port': health_tls_port | int, 'certificate': resilience_host.tls.cert, 'key': resilience_host.tls.key}
       if health_tls_port | int > 0 else none }}
  checks: "{{ __health_checks }}"
