---
# Operating system user of the probes.
__observer_user: resilience-probe
# Owner of /var/lib/fraiseql-resilience. PostgreSQL and pgBackRest write there if they run on this host.
__observer_owner: >-
  {{ 'postgres' if 'members' in resilience_host.functions
     else resilience_host.settings.pgbackrest_user if 'repositories' in resilience_host.functions else 'root' }}
# Describes the cluster for programs and modules on this host (/etc/fraiseql-resilience/observer.json).
__observer_descriptor:
  cluster: "{{ resilience_cluster }}"
  members: >-
    {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.members | sort,
         name='name', address='address', port='resilience_postgresql_port', region='region', ssh_port='ssh_port') }}
  receivers: "{{ resilience_layout.receivers | map(attribute='name') }}"
  # libpq tries these in their order.
  gateway:
    host: "{{ __resilience_entrances | map(attribute='address') | join(',') }}"
    port: "{{ __resilience_entrances | map(attribute='port') | join(',') if __resilience_entrances[1:] else __resilience_entrances[0].port }}"
    sessions: "{{ 'any' if resilience_layout.gateways else 'primary' }}"
    database: "{{ resilience_probe_database }}"
    sslmode: "{{ observer_gateway_sslmode }}"
  patroni: >-
    {{ {'port': resilience_layout.hosts[resilience_layout.members[0]].settings.patroni_rest_port}
       | combine({'plain': not resilience_patroni_tls | bool} if resilience_patroni_config else {}) if resilience_ha_engine == 'patroni' else none }}
  across_regions: "{{ resilience_ha_engine == 'patroni' and not resilience_layout.patroni_region }}"
  fast_failover: >-
    {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.observers | sort if resilience_layout.fast_failover else [],
         name='name', address='address', port='fast_failover_port') }}
  etcd: >-
    {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.etcd | sort if resilience_ha_engine == 'patroni' else [],
         name='name', address='address', port='etcd_client_port') }}
  monitor_user: "{{ resilience_host.logins.monitor }}"
  probe_user: "{{ resilience_host.logins.probe }}"
  pgpass: "{{ __observer_pgpass_path }}"
  ca: "{{ resilience_host.tls.ca }}"
# A running probe still needs the file with the earlier passwords, so each turn has its own file.
__observer_pgpass_path: "/etc/fraiseql-resilience/{{ 'probe' ~ resilience_host.turn ~ '.' if resilience_host.turn else '' }}pgpass"
# The probe's login, as a service of libpq.
__observer_service: |
  [probe]
  dbname={{ resilience_probe_database }}
  user={{ resilience_host.logins.probe }}
  passfile={{ __observer_pgpass_path }}
  sslmode=require
  connect_timeout=5
# Logins for libpq. Colons and backslashes in passwords are escaped.
__observer_pgpass: |
  *:*:*:{{ resilience_host.logins.probe }}:{{ resilience_probe_password | ansible.builtin.regex_replace('([:\\])', '\\\1') }}
  {{ __resilience_monitor_pgpass }}
