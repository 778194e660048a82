---
__health_program: /usr/local/lib/fraiseql-resilience/health_agent
__health_is_member: "{{ inventory_hostname in __resilience_members }}"
__health_gateways: "{{ groups[resilience_gateways_group] | default([]) | select('in', groups[resilience_cluster]) }}"
__health_is_gateway: "{{ inventory_hostname in __health_gateways }}"
__health_observers: "{{ groups[resilience_observers_group] | default([]) | select('in', groups[resilience_cluster]) }}"
__health_is_observer: "{{ inventory_hostname in __health_observers }}"
__health_is_application: "{{ inventory_hostname in groups[resilience_applications_group] | default([]) }}"
__health_heartbeat: "{{ health_heartbeat | bool and __health_observers | length > 0 and __health_gateways | length > 0 }}"
__health_keeps_record: "{{ __health_heartbeat | bool and __health_is_observer | bool }}"
__health_keeps_latencies: "{{ health_baselines | bool and (__health_is_member | bool or __health_keeps_record | bool) }}"
# Directories below /var/lib that systemd creates for the agent. The agent can write nowhere else.
__health_state: >-
  {{ (['fraiseql-resilience/availability'] if __health_keeps_record | bool else [])
     + (['fraiseql-resilience/latencies'] if __health_keeps_latencies | bool else []) }}
__health_latencies: "{{ '/var/lib/fraiseql-resilience/latencies/' if health_baselines | bool else '' }}"
# Observers may read details, so that people need to ask only an observer.
__health_details_hosts: >-
  {%- set found = [] -%}
  {%- for host in __health_observers -%}
  {%- set _ = found.append(hostvars[host].resilience_address | default(host)) -%}
  {%- endfor -%}
  {{ found }}
__health_place: "{{ (health_listen_address | regex_replace('^(.*:.*)$', '[\\1]') ~ ':') if health_listen_address else '' }}"
__health_data: "{{ resilience_postgresql_data_directory }}"
# URL of each host's health agent.
__health_agents: >-
  {%- set found = {} -%}
  {%- for host in __resilience_members + __health_gateways + __health_observers -%}
  {%- set address = hostvars[host].resilience_address | default(host) | regex_replace('^(.*:.*)$', '[\\1]') -%}
  {%- set _ = found.update({host: 'http://%s:%s' | format(address, hostvars[host].health_port | default(8008))}) -%}
  {%- endfor -%}
  {{ found }}
# The check "clock" compares this host's clock with those of the other hosts.
__health_peers: "{{ __health_agents | dict2items | rejectattr('key', 'equalto', inventory_hostname) | items2dict }}"
# URLs of the members' agents, which report whether their member is primary.
__health_members: "{{ __health_agents | dict2items | selectattr('key', 'in', __resilience_members) | items2dict }}"
# A login like an application's: as a role without special rights, over TLS, with a password, to a port that applications use.
__health_session: >-
  {{ {'kind': 'login', 'database': resilience_probe_database, 'user': resilience_probe_user ~ __resilience_turn,
      'password': resilience_probe_password, 'sslmode': 'require'} }}
__health_checks_everywhere: >-
  {{ {'memory': {'kind': 'memory'}}
     | combine({'certificate': {'kind': 'certificates', 'paths': [__resilience_tls ~ '/host.crt']}} if __health_is_ours | bool else {})
     | combine({'clock': {'kind': 'clock', 'peers': __health_peers}} if __health_is_ours | bool and __health_peers else {}) }}
# Hosts that only run the application may have no certificate, and no access to the other agents.
__health_is_ours: "{{ __health_is_member | bool or __health_is_gateway | bool or __health_is_observer | bool }}"
# The web addresses of the application, with the time limit that role application has for them.
__health_checks_application: >-
  {%- set found = {} -%}
  {%- for name, check in {
        'application_startup': {'kind': 'http', 'url': application_startup_url | default('')},
        'application_liveness': {'kind': 'http', 'url': application_liveness_url | default('')},
        'application_readiness': {'kind': 'http', 'url': application_readiness_url | default('')}}.items() if check.url -%}
  {%- set _ = found.update({name: check | combine({'deadline': 5, 'seconds': [2, 5]})}) -%}
  {%- endfor -%}
  {{ found | combine({'application_dependencies': {'kind': 'services', 'urls': application_dependencies}}
                     if application_dependencies | default({}) else {}) }}
__health_checks_member: >-
  {{ {'login': __health_session | combine({'host': resilience_address, 'port': resilience_postgresql_port | int}),
      'latency': {'kind': 'latency', 'baseline': __health_latencies ~ 'latency' if __health_latencies else ''},
      'sessions': {'kind': 'sessions'}, 'replication': {'kind': 'replication'},
      'slots': {'kind': 'slots'}, 'archiving': {'kind': 'archiving'}, 'transaction_ids': {'kind': 'transaction_ids'},
      'sequences': {'kind': 'sequences'}, 'checksums': {'kind': 'checksums'}, 'configuration': {'kind': 'configuration'},
      'storage': {'kind': 'storage'},
      'filesystem': {'kind': 'filesystem', 'paths': ['/', __health_data, __health_data ~ '/pg_wal']},
      'shared_memory': {'kind': 'filesystem', 'paths': ['/dev/shm'], 'free_bytes': [33554432, 8388608]}} }}
# The object store of repository 2. PostgreSQL itself reports only after a minute that archiving there fails.
__health_checks_store: >-
  {{ {'store': {'kind': 'tcp', 'host': pgbackrest_s3_endpoint, 'port': pgbackrest_s3_port | default(443) | int, 'tls': true, 'deadline': 5}}
     if pgbackrest_s3_endpoint | default('', true) else {} }}
# "login" uses PgBouncer and HAProxy to reach the primary, so it depends on both.
__health_checks_gateway: >-
  {{ {'pgbouncer': {'kind': 'pgbouncer', 'port': gateway_port | default(6432) | int},
      'haproxy': {'kind': 'tcp', 'host': gateway_haproxy_address | default('127.0.0.1'),
                  'port': gateway_primary_port | default(5000) | int},
      'login': __health_session | combine({'host': resilience_address, 'port': gateway_port | default(6432) | int,
                                           'needs': {'pgbouncer': 'hard', 'haproxy': 'hard'}}),
      'filesystem': {'kind': 'filesystem', 'paths': ['/']}} }}
# Changes by hand. These checks read files that others may not read, so the agent must run as postgres.
__health_checks_drift: >-
  {{ {'files': {'kind': 'files'}}
     | combine({'pgbouncer_settings': {'kind': 'pgbouncer_settings', 'port': gateway_port | default(6432) | int,
                                       'needs': {'pgbouncer': 'hard'}}} if __health_is_gateway | bool else {}) }}
__health_gateway_addresses: >-
  {%- set found = [] -%}
  {%- for host in __health_gateways -%}{%- set _ = found.append(hostvars[host].resilience_address | default(host)) -%}{%- endfor -%}
  {{ found | join(',') }}
# Commits through the gateways, like a client. libpq tries them in this order.
__health_checks_observer: >-
  {{ {'heartbeat': __health_session | combine({
        'kind': 'heartbeat', 'record': '/var/lib/fraiseql-resilience/availability',
        'baseline': __health_latencies ~ 'heartbeat' if __health_latencies else '',
        'host': __health_gateway_addresses, 'port': hostvars[__health_gateways | first].gateway_port | default(6432) | int})} }}
__health_checks_heartbeat_seen: >-
  {{ {'heartbeat_seen': {'kind': 'heartbeat_seen', 'database': resilience_probe_database,
                         'user': resilience_probe_user ~ __resilience_turn, 'password': resilience_probe_password}} }}
__health_checks_default: >-
  {{ __health_checks_everywhere
     | combine(__health_checks_observer if __health_keeps_record | bool else {})
     | combine({'primaries': {'kind': 'primaries', 'members': __health_members}} if __health_is_observer | bool else {})
     | combine(__health_checks_heartbeat_seen if __health_heartbeat | bool and __health_is_member | bool else {})
     | combine(__health_checks_application if __health_is_application | bool else {})
     | combine(__health_checks_gateway if __health_is_gateway | bool else {})
     | combine(__health_checks_member if __health_is_member | bool else {})
     | combine(__health_checks_store if __health_is_member | bool else {})
     | combine(__health_checks_drift if health_user == 'postgres' and (__health_is_member | bool or __health_is_gateway | bool) else {}) }}
__health_checks: >-
  {%- set found = {} -%}
  {%- for name, check in (__health_checks_default | combine(health_checks, recursive=true)).items() if check -%}
  {%- set _ = found.update({name: check}) -%}
  {%- endfor -%}
  {{ found }}
# Content of /etc/fraiseql-resilience/health.json. It is one expression, because ansible-core before 2.19 turns numbers in separate
# templates into text.
__health_configuration: >-
  {{ {'service': inventory_hostname,
      'member': {'descriptor': health_descriptor, 'fenced_marker': health_fenced_marker,
                 'poll_seconds': health_poll_seconds | float, 'stale_after': health_stale_after | float}
                if __health_is_member | bool else none,
      'access': {'networks': health_details_networks, 'hosts': __health_details_hosts, 'token': health_token},
      'tls': {'address': health_listen_address, 'port': health_tls_port | int, 'certificate': __resilience_tls ~ '/host.crt',
              'key': __resilience_tls ~ '/host.key'} if health_tls_port | int > 0 else none,
      'checks': __health_checks} }}
