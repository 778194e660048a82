---
# A certificate that the role tls issues is renewed once it has less than a year left. It is valid for more than two years.
__resilience_renewal_seconds: "{{ 365 * 86400 }}"
# Where this host connects as a client. Its own gateway comes first, because that one cannot be lost without it.
__resilience_entrances: >-
  {{ (resilience_layout.entrances | selectattr('name', '==', inventory_hostname) + resilience_layout.entrances) | unique }}
# Repositories in mounted directories, which services must be allowed to write.
__resilience_mounted: "{{ resilience_layout.repositories | selectattr('type', '==', 'posix') | map(attribute='path') }}"
# Port of the members' health agents.
__resilience_health_port: "{{ resilience_layout.hosts[resilience_layout.members | first | default(inventory_hostname)].settings.health_port }}"
# Web address of the documentation, for links in alerts. By default, the responder of this observer serves it. Without a responder, links are
# relative.
__resilience_documentation: >-
  {{ (resilience_host.settings.monitoring_runbooks or __resilience_served_pages) | regex_replace('([^/])$', '\1/') }}
__resilience_served_pages: >-
  {%- set own = resilience_host.settings -%}
  {{ own.responder_phone_url or 'https://%s:%s' | format(resilience_host.place, own.responder_phone_port)
     if own.responder_port and own.responder_phone_port else '' }}
# Password of the PostgreSQL role that PgBouncer uses to look up SCRAM secrets. The default is a hash, so the gateway does not
# learn the replication password.
__resilience_lookup_password: >-
  {{ resilience_lookup_password | default(('lookup of ' ~ resilience_cluster ~ ': '
     ~ hostvars[resilience_layout.members | first].resilience_replication_password) | hash('sha256'), true) }}
# Lines of libpq's password files. Colons and backslashes in passwords are escaped.
__resilience_monitor_pgpass: >-
  *:*:*:{{ resilience_host.logins.monitor }}:{{ resilience_monitor_password | ansible.builtin.regex_replace('([:\\])', '\\\1') }}
__resilience_replication_pgpass: >-
  *:*:*:{{ resilience_host.logins.replication }}:{{
  resilience_replication_password | ansible.builtin.regex_replace('([:\\])', '\\\1') }}
# Password with which Patroni logs in to etcd. It is a hash, so members do not learn the password of etcd's user root.
__resilience_patroni_password: "{{ ('patroni of ' ~ resilience_cluster ~ ': ' ~ resilience_etcd_password) | hash('sha256') }}"
__resilience_fencer_password: "{{ ('fencer of ' ~ resilience_cluster ~ ': ' ~ resilience_etcd_password) | hash('sha256') }}"
# Packages in resilience_packages that are not installed.
__resilience_missing: >-
  {{ resilience_packages | difference(__resilience_there.stdout_lines | select('match', 'installed ')
     | map('regex_replace', '^installed ', '')) }}
# tasks/describe.yml runs again if any of these values changes. An operation describes the cluster without the hosts' facts.
__resilience_describing: >-
  {{ [resilience_cluster, resilience_postgresql_version, resilience_ha_engine, resilience_stanza, resilience_objectives,
      groups[resilience_cluster] | default([])] }}
# A user's own play can give each role other variables, so each of its roles describes the cluster again.
__resilience_in_own_play: "{{ (playbook_dir | realpath).startswith((role_path ~ '/../../playbooks') | realpath) }}"
# Roles that the playbook site applies to this host. Most of them include the role tls.
__resilience_parts: "{{ resilience_host.roles + (['tls'] if resilience_host.roles | difference(['application', 'health']) else []) }}"
# The role that depends on this one. Empty in the playbook site, which surveys the host for all of its roles at once.
__resilience_part: ""
__resilience_surveying: "{{ [__resilience_part] if __resilience_part else __resilience_parts }}"
# Root directory of the surveyed host. Only tests change it.
__resilience_root: /
# Version 0 means an unknown Debian release. Role postgresql refuses it.
__resilience_server: >-
  {{ {'config_dir': resilience_host.postgresql.config,
      'data_dir': resilience_postgresql_data_directory,
      'port': resilience_postgresql_port | int, 'slots': resilience_layout.slots}
     if 'postgresql' in __resilience_surveying and resilience_postgresql_version | int > 0 else none }}
# Files and directories that each role creates outside of the collection's own directories. If a role writes another file, add it
# here.
__resilience_places:
  tls:
    - "{{ resilience_host.tls.ca }}"
    - "{{ resilience_host.tls.cert }}"
    - "{{ resilience_host.tls.key }}"
    - "{{ [resilience_host.monitoring_tls.cert, resilience_host.monitoring_tls.key] if resilience_host.issued else [] }}"
  postgresql:
    - /etc/patroni
    - /etc/systemd/system/patroni.service
    - /etc/systemd/system/postgresql.service
  pgbackrest:
    - /etc/pgbackrest.conf
    # If a file in this directory exists, pgBackRest ignores /etc/pgbackrest.conf.
    - /etc/pgbackrest
    - /etc/systemd/system/pgbackrest.service
  gateway:
    - /etc/haproxy/haproxy.cfg
    - /etc/pgbouncer/listen.ini
    - /etc/pgbouncer/pgbouncer.ini
    - /etc/pgbouncer/userlist.txt
    - "{{ ['/etc/keepalived/keepalived.conf'] if resilience_layout.virtual_address else [] }}"
  application: >-
    {%- set found = [] -%}
    {%- if application_command | default('') -%}
    {%- set _ = found.extend(['/etc/systemd/system/' ~ application_service ~ '.service', '/var/lib/' ~ application_service]) -%}
    {%- endif -%}
    {%- for file in application_files | default([]) + application_secret_files | default([]) if not file.directory | default(false) -%}
    {%- set _ = found.append(file.dest) -%}
    {%- endfor -%}
    {{ found }}
  etcd:
    - /etc/default/etcd
    - "/var/lib/etcd/{{ resilience_cluster }}"
  verification:
    - "{{ resilience_host.settings.verification_directory }}"
  monitoring:
    - /etc/default/prometheus
    - /etc/default/prometheus-alertmanager
    - /etc/default/prometheus-blackbox-exporter
    - /etc/default/prometheus-node-exporter
    - /etc/default/prometheus-postgres-exporter
    - /etc/default/prometheus-transaction-exporter
    - /etc/systemd/system/prometheus-transaction-exporter.service
    - /etc/prometheus/alertmanager.yml
    - /etc/prometheus/blackbox.yml
    - /etc/prometheus/prometheus.yml
# TCP ports of each role's services.
__resilience_ports:
  postgresql:
    - port: "{{ resilience_postgresql_port }}"
      variable: resilience_postgresql_port
      units:
        - "{{ resilience_host.postgresql.unit }}"
        - "{{ resilience_patroni_unit }}"
  patroni:
    - {port: "{{ resilience_host.settings.patroni_rest_port }}", variable: patroni_rest_port, units: ["{{ resilience_patroni_unit }}"]}
  fast_failover:
    - {port: "{{ resilience_host.settings.fast_failover_port }}", variable: fast_failover_port, units: [resilience-fast-failover.service]}
  pgbackrest: >-
    {{ [{'port': resilience_host.settings.pgbackrest_port, 'variable': 'pgbackrest_port', 'units': ['pgbackrest.service']}]
       if resilience_layout.repository_host else [] }}
  health:
    - port: "{{ resilience_host.settings.health_port }}"
      variable: health_port
      units: [resilience-health.service, resilience-health.socket]
  gateway:
    - {port: "{{ resilience_host.settings.gateway_port }}", variable: gateway_port, units: [pgbouncer.service]}
    - {port: "{{ resilience_host.settings.gateway_primary_port }}", variable: gateway_primary_port, units: [haproxy.service]}
    - {port: "{{ resilience_host.settings.gateway_readonly_port }}", variable: gateway_readonly_port, units: [haproxy.service]}
  etcd:
    - {port: "{{ resilience_host.settings.etcd_client_port }}", variable: etcd_client_port, units: [etcd.service]}
    - {port: "{{ resilience_host.settings.etcd_peer_port }}", variable: etcd_peer_port, units: [etcd.service]}
  monitoring: >-
    {{ __resilience_monitoring_ports[: 1 if 'observers' not in resilience_host.functions else 4 if resilience_layout.observers | length > 1 else 3] }}
# Each host has the first. Observers also have the next two, and each of several observers has all.
__resilience_monitoring_ports:
  - {port: "{{ resilience_host.settings.monitoring_node_port }}", variable: monitoring_node_port, units: [prometheus-node-exporter.service]}
  - {port: "{{ resilience_host.settings.monitoring_prometheus_port }}", variable: monitoring_prometheus_port, units: [prometheus.service]}
  - {port: "{{ resilience_host.settings.monitoring_alertmanager_port }}", variable: monitoring_alertmanager_port, units: [prometheus-alertmanager.service]}
  - {port: "{{ resilience_host.settings.monitoring_gossip_port }}", variable: monitoring_gossip_port, units: [prometheus-alertmanager.service]}
# A change of these values needs more than new files, such as packages or PostgreSQL roles. So a host cannot undo it.
__resilience_shape:
  hosts: "{{ resilience_layout.hosts | difference(resilience_layout.members) | sort }}"
  gateways: "{{ resilience_layout.gateways + [resilience_layout.virtual_address] | select | list }}"
  hosts with issued certificates: "{{ resilience_layout.hosts.values() | selectattr('issued') | map(attribute='name') | sort }}"
  repositories: "{{ resilience_layout.repos }}"
  pgbackrest_receiver_enabled: "{{ resilience_layout.receivers | length > 0 }}"
  postgresql_application_roles: "{{ hostvars[resilience_layout.members | min].postgresql_application_roles | default([]) | map(attribute='name') | sort }}"
  health_port: "{{ __resilience_health_port }}"
  resilience_ha_engine: "{{ resilience_ha_engine }}"
  resilience_password_generation: "{{ resilience_password_generation | int }}"
__resilience_layout_file: "{{ __resilience_root }}/etc/fraiseql-resilience/layout.json"
# Whether this run adopts the cluster. tasks/adoption.yml makes the plan.
__resilience_adopting: "{{ __resilience_adoption.adopts | default(false) }}"
# What tasks/sole.yml found on the cluster's hosts.
__resilience_told: >-
  {{ groups[resilience_cluster] | select('in', ansible_play_hosts) | map('extract', hostvars, ['__resilience_known', 'stdout_lines']) | flatten }}
__resilience_adopt_asked: "{{ resilience_adopt | default('', true) | string == resilience_cluster | string or 'adopting' in __resilience_told }}"
# The host that reports for the cluster.
__resilience_speaker: "{{ ansible_play_hosts | select('in', groups[resilience_cluster]) | first }}"
__resilience_adoptees: "{{ resilience_layout.members + resilience_layout.repository_hosts }}"
# Hosts that keep the operator's settings and rules for new members.
__resilience_keepers: "{{ (resilience_layout.observers + resilience_layout.repository_hosts) | unique }}"
# The options of the modules adoption and adoption_info.
__resilience_adoptee:
  config_dir: "{{ resilience_host.postgresql.config }}"
  data_dir: "{{ resilience_host.postgresql.data }}"
  port: "{{ resilience_host.settings.resilience_postgresql_port }}"
  stanza: "{{ resilience_layout.stanza }}"
  roles: "{{ [resilience_probe_user, resilience_monitor_user, resilience_replication_user] }}"
  database: "{{ resilience_probe_database }}"
  slots: "{{ resilience_layout.slots }}"
  settings: "{{ postgresql_settings | default({}) | list }}"
  archive_also: "{{ postgresql_archive_also | default('') }}"
  patroni:
    name: "{{ inventory_hostname }}"
    address: "{{ resilience_address }}"
    engine: "{{ resilience_ha_engine }}"
    unit: "{{ resilience_patroni_unit }}"
    config: "{{ resilience_patroni_config }}"
    port: "{{ resilience_host.settings.patroni_rest_port }}"
    members: "{{ resilience_layout.members }}"
    tls: "{{ resilience_patroni_tls | bool }}"
    authority: "{{ __resilience_authority }}"
__resilience_authority: "{{ lookup('ansible.builtin.file', resilience_tls_ca | default('', true), errors='ignore') | default('', true) }}"
__resilience_adopted_repository:
  stanza: "{{ resilience_layout.stanza }}"
  path: "{{ resilience_host.settings.pgbackrest_repo1_path }}"
  user: "{{ resilience_host.settings.pgbackrest_user }}"
  passphrase: "{{ resilience_cipher_passphrase }}"
  encrypted: "{{ resilience_host.settings.pgbackrest_repo1_encrypted }}"
  retention_days: "{{ resilience_layout.objectives.retention_days | int }}"
# Whether the primary of an adopted cluster cannot archive WAL until it restarts.
__resilience_unarchived: "{{ __resilience_adopting and hostvars[__resilience_adoption.primary].__postgresql_unarchived | default(false) }}"
