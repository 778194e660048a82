---
__resilience_members: "{{ groups[resilience_members_group] | default([]) | select('in', groups[resilience_cluster]) }}"
# Each standby and pg_receivewal use their name as application_name. The name of its slot is the same, with _ for each character
# that a slot may not have.
__resilience_confirmers: "{{ __resilience_members + __resilience_receivers | map(attribute='name') }}"
__resilience_slots: "{{ __resilience_confirmers | map('lower') | map('regex_replace', '[^a-z0-9_]', '_') }}"
# Only members and pg_receivewal in this member's region confirm its commits, because a distant one would slow down every commit.
__resilience_near: >-
  {{ groups[resilience_cluster] | map('extract', hostvars) | selectattr('resilience_region', 'defined')
     | selectattr('resilience_region', '==', resilience_region) | map(attribute='inventory_hostname') }}
__resilience_near_confirmers: >-
  {{ __resilience_members | difference([inventory_hostname]) | select('in', __resilience_near)
     + __resilience_receivers | selectattr('host', 'in', __resilience_near) | map(attribute='name') }}
# How many of them must confirm each commit.
__resilience_needed: >-
  {{ 0 if resilience_protection == 'async' else [1, __resilience_near_confirmers | length] | min if resilience_protection == 'sync'
     else __resilience_near_confirmers | length }}
# Hosts that run pg_receivewal, with its application_name. pgbackrest_receiver_enabled may be set for the repository host or for all hosts.
__resilience_receivers: >-
  {%- set found = [] -%}
  {%- for host in groups[resilience_repositories_group] | default([]) | select('in', groups[resilience_cluster])
      if hostvars[host].pgbackrest_receiver_enabled | default(pgbackrest_receiver_enabled | default(false)) | bool -%}
  {%- set _ = found.append({'host': host, 'name': hostvars[host].pgbackrest_receiver_name | default(host ~ '-receiver'),
      'directory': hostvars[host].pgbackrest_receiver_directory | default('/var/lib/fraiseql-resilience/received-wal/' ~ resilience_stanza)}) -%}
  {%- endfor -%}
  {{ found }}
# Port of the members' health agents. health_port may be set for all hosts or only for the members.
__resilience_health_port: >-
  {{ __resilience_members | map('extract', hostvars) | selectattr('health_port', 'defined') | map(attribute='health_port')
     | first | default(8008) }}
# Directory of the host's certificate, and the group that may read its key. Role tls creates both.
__resilience_tls: "{{ tls_directory | default('/etc/fraiseql-resilience/tls') }}"
__resilience_tls_group: "{{ tls_group | default('resilience-tls') }}"
# resilience_address as it is written before a port: an IPv6 address gets brackets.
__resilience_place: "{{ resilience_address | regex_replace('^(.*:.*)$', '[\\1]') }}"
# Web address of the documentation, for links in alerts. By default, the responder of this observer serves it. Without a responder, links are
# relative.
__resilience_documentation: >-
  {%- set served = responder_port | default(8010) | int > 0 and responder_phone_port | default(8011) | int > 0 -%}
  {%- set own = responder_phone_url | default('') or 'https://%s:%s' | format(__resilience_place, responder_phone_port | default(8011)) -%}
  {{ (monitoring_runbooks | default('') or (own if served else '')) | regex_replace('([^/])$', '\1/') }}
# Password of the PostgreSQL role that PgBouncer uses to look up SCRAM secrets. The default is a hash, so the gateway does not
# learn the replication password.
__resilience_lookup_password: >-
  {{ resilience_lookup_password | default(('lookup of ' ~ resilience_cluster ~ ': '
     ~ hostvars[__resilience_members | first].resilience_replication_password) | hash('sha256'), true) }}
# Ending of the names of the login roles. Two login roles take turns, so the earlier password works until no program uses it.
__resilience_turn: "{{ '' | fraiseql.resilience.login_role(resilience_password_generation) }}"
# Lines of libpq's password files. Colons and backslashes in passwords are escaped.
__resilience_monitor_pgpass: >-
  *:*:*:{{ resilience_monitor_user ~ __resilience_turn }}:{{ resilience_monitor_password | ansible.builtin.regex_replace('([:\\])', '\\\1') }}
__resilience_replication_pgpass: >-
  *:*:*:{{ resilience_replication_user ~ __resilience_turn }}:{{
  resilience_replication_password | ansible.builtin.regex_replace('([:\\])', '\\\1') }}
# Password with which Patroni logs in to etcd. It is a hash, so members do not learn the password of etcd's user root.
__resilience_patroni_password: "{{ ('patroni of ' ~ resilience_cluster ~ ': ' ~ resilience_etcd_password) | hash('sha256') }}"
# The groups whose hosts need each secret.
__resilience_secrets:
  resilience_replication_password: "{{ [resilience_members_group, resilience_repositories_group] }}"
  resilience_monitor_password: >-
    {{ [resilience_members_group, resilience_repositories_group, resilience_gateways_group, resilience_observers_group] }}
  resilience_probe_password: "{{ [resilience_members_group, resilience_gateways_group, resilience_observers_group] }}"
  resilience_cipher_passphrase: "{{ [resilience_members_group, resilience_repositories_group] }}"
  resilience_etcd_password: >-
    {{ [resilience_members_group, resilience_etcd_group] if resilience_ha_engine == 'patroni' and not resilience_patroni_config else [] }}
  pgbackrest_s3_key: &with_s3 >-
    {{ [resilience_members_group, resilience_repositories_group] if pgbackrest_s3_endpoint | default('') else [] }}
  pgbackrest_s3_key_secret: *with_s3
  monitoring_receivers: &with_monitoring "{{ [resilience_observers_group] if resilience_monitoring | bool else [] }}"
  monitoring_watchdog_url: *with_monitoring
# Seconds of outage that availability_percent allows within the window.
__resilience_budget_seconds: >-
  {{ resilience_objectives.availability_window_days | float * 86400
     * (100 - resilience_objectives.availability_percent | float) / 100 }}
# The levels of severity. Alertmanager's routes, runbooks, approvals and docs/escalation.md use these values.
__resilience_severity_levels:
  sev1:
    meaning: the service is down, or data are at risk
    response_seconds: 300
    escalation: [on-call engineer, second on-call engineer, head of operations]
    update_seconds: 1800
    approvers: [head of operations, a second database engineer]
    informed: [support, owners of the application, management]
  sev2:
    meaning: the service works in part, or without redundancy
    response_seconds: 1800
    escalation: [on-call engineer, second on-call engineer]
    update_seconds: 14400
    approvers: [a second database engineer]
    informed: [owners of the application]
  sev3:
    meaning: the problem can wait until the next working day
    response_seconds: 86400
    escalation: [database team]
    update_seconds: 86400
    approvers: [a second database engineer]
    informed: [database team]
# The same levels with the site's changes.
__resilience_severities: "{{ __resilience_severity_levels | combine(resilience_severities, recursive=true) }}"
# Packages in resilience_packages that are not installed.
__resilience_missing: >-
  {{ resilience_packages | difference(__resilience_there.stdout_lines | select('match', 'installed ')
     | map('regex_replace', '^installed ', '')) }}
# These evaluate the output of tasks/units.yml. "down" are units to start or enable, "left" are old units to remove. In check
# mode, "down" leaves out units whose file the run would still create.
__resilience_units_shown: "{{ (__resilience_shown.stdout_lines | join('\n')).split('\n\n') | map('trim') | select('match', 'Id=') }}"
__resilience_units_well: >-
  {{ __resilience_units_shown | select('search', '(?m)^UnitFileState=enabled$') | select('search', '(?m)^ActiveState=active$')
     | select('search', '(?m)^NeedDaemonReload=no$') | map('regex_search', '(?m)(?<=^Id=).*$') }}
__resilience_units_made: >-
  {{ __resilience_units_shown | select('search', '(?m)^LoadState=loaded$') | map('regex_search', '(?m)(?<=^Id=).*$') }}
__resilience_units_down: >-
  {{ resilience_units | reject('in', __resilience_units_well)
     | select('in', __resilience_units_made if ansible_check_mode else resilience_units) }}
__resilience_units_left: >-
  {{ __resilience_shown.stdout_lines | select('match', 'there ') | map('regex_replace', '^there ', '') | difference(resilience_units) }}
# tasks/judged.yml runs again if any of these values changes.
__resilience_judging: >-
  {{ [resilience_cluster, groups[resilience_cluster] | default([]), resilience_stanza, resilience_postgresql_cluster_name,
      __resilience_confirmers, resilience_objectives, resilience_severities] }}
# Roles that the playbook site applies to this host.
__resilience_parts: >-
  {%- set functions = {
        resilience_members_group: ['tls', 'postgresql', 'pgbackrest', 'health'],
        resilience_repositories_group: ['tls', 'pgbackrest', 'verification'],
        resilience_gateways_group: ['tls', 'gateway', 'health'],
        resilience_observers_group: ['health'],
        resilience_applications_group: ['application', 'health']} -%}
  {%- set found = [] -%}
  {%- for group, parts in functions.items() if inventory_hostname in groups[group] | default([]) -%}
  {%- set _ = found.extend(parts) -%}
  {%- endfor -%}
  {%- if resilience_ha_engine == 'patroni' and inventory_hostname in groups[resilience_members_group] | default([]) -%}
  {%- set _ = found.append('patroni') -%}
  {%- endif -%}
  {%- if resilience_ha_engine == 'patroni' and inventory_hostname in groups[resilience_etcd_group] | default([]) -%}
  {%- set _ = found.extend(['tls', 'etcd']) -%}
  {%- endif -%}
  {%- if resilience_monitoring | bool -%}
  {%- set _ = found.extend(['tls', 'monitoring']) -%}
  {%- endif -%}
  {{ found | unique }}
# The role that depends on this one. Empty in the playbook site, which surveys the host for all of its roles at once.
__resilience_part: ""
__resilience_surveying: "{{ [__resilience_part] if __resilience_part else __resilience_parts }}"
# Root directory of the surveyed host. Only tests change it.
__resilience_root: /
# Version 0 means an unknown Debian release. Role postgresql refuses it.
__resilience_server: >-
  {{ {'config_dir': '/etc/postgresql/%s/%s' | format(resilience_postgresql_version, resilience_postgresql_cluster_name),
      'data_dir': resilience_postgresql_data_directory,
      'port': resilience_postgresql_port | int, 'slots': __resilience_slots}
     if 'postgresql' in __resilience_surveying and resilience_postgresql_version | int > 0 else none }}
# Files and directories that each role creates outside of the collection's own directories. If a role writes another file, add it
# here.
__resilience_places:
  tls:
    - "{{ __resilience_tls }}/ca.crt"
    - "{{ __resilience_tls }}/host.crt"
    - "{{ __resilience_tls }}/host.key"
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
    - "{{ verification_directory | default('/var/lib/fraiseql-resilience/scratch') }}"
  monitoring:
    - /etc/default/prometheus
    - /etc/default/prometheus-alertmanager
    - /etc/default/prometheus-blackbox-exporter
    - /etc/default/prometheus-node-exporter
    - /etc/default/prometheus-postgres-exporter
    - /etc/prometheus/alertmanager.yml
    - /etc/prometheus/blackbox.yml
    - /etc/prometheus/prometheus.yml
# TCP ports of each role's services.
__resilience_ports:
  postgresql:
    - port: "{{ resilience_postgresql_port }}"
      variable: resilience_postgresql_port
      units:
        - "postgresql@{{ resilience_postgresql_version }}-{{ resilience_postgresql_cluster_name }}.service"
        - "{{ resilience_patroni_unit }}"
  patroni:
    - {port: "{{ patroni_rest_port | default(8009) }}", variable: patroni_rest_port, units: ["{{ resilience_patroni_unit }}"]}
  pgbackrest:
    - {port: "{{ pgbackrest_port | default(8432) }}", variable: pgbackrest_port, units: [pgbackrest.service]}
  health:
    - port: "{{ health_port | default(8008) }}"
      variable: health_port
      units: [resilience-health.service, resilience-health.socket]
  gateway:
    - {port: "{{ gateway_port | default(6432) }}", variable: gateway_port, units: [pgbouncer.service]}
    - {port: "{{ gateway_primary_port | default(5000) }}", variable: gateway_primary_port, units: [haproxy.service]}
    - {port: "{{ gateway_readonly_port | default(5001) }}", variable: gateway_readonly_port, units: [haproxy.service]}
  etcd:
    - {port: "{{ etcd_client_port | default(2379) }}", variable: etcd_client_port, units: [etcd.service]}
    - {port: "{{ etcd_peer_port | default(2380) }}", variable: etcd_peer_port, units: [etcd.service]}
  monitoring: >-
    {%- set found = [{'port': monitoring_node_port | default(9100), 'variable': 'monitoring_node_port',
                      'units': ['prometheus-node-exporter.service']}] -%}
    {%- if inventory_hostname in groups[resilience_observers_group] | default([]) -%}
    {%- set _ = found.extend([
          {'port': monitoring_prometheus_port | default(9090), 'variable': 'monitoring_prometheus_port',
           'units': ['prometheus.service']},
          {'port': monitoring_alertmanager_port | default(9093), 'variable': 'monitoring_alertmanager_port',
           'units': ['prometheus-alertmanager.service']}]) -%}
    {%- if groups[resilience_observers_group] | select('in', groups[resilience_cluster]) | length == 2 -%}
    {%- set _ = found.append({'port': monitoring_gossip_port | default(9094), 'variable': 'monitoring_gossip_port',
                              'units': ['prometheus-alertmanager.service']}) -%}
    {%- endif -%}
    {%- endif -%}
    {{ found }}
# The input of the filter layout_problem.
__resilience_placed:
  host: "{{ inventory_hostname }}"
  cluster: "{{ resilience_cluster }}"
  groups:
    members: "{{ resilience_members_group }}"
    repositories: "{{ resilience_repositories_group }}"
    gateways: "{{ resilience_gateways_group }}"
    observers: "{{ resilience_observers_group }}"
    etcd: "{{ resilience_etcd_group }}"
  hosts:
    members: "{{ __resilience_members }}"
    repositories: "{{ groups[resilience_repositories_group] | default([]) | select('in', groups[resilience_cluster]) }}"
    gateways: "{{ groups[resilience_gateways_group] | default([]) | select('in', groups[resilience_cluster]) }}"
    observers: "{{ groups[resilience_observers_group] | default([]) | select('in', groups[resilience_cluster]) }}"
    etcd: "{{ groups[resilience_etcd_group] | default([]) | select('in', groups[resilience_cluster]) }}"
  regions: "{{ __resilience_members | map('extract', hostvars) | map(attribute='resilience_region', default='') | map('string') }}"
  engine: "{{ resilience_ha_engine }}"
  monitoring: "{{ resilience_monitoring | bool }}"
  bootstrap_member: "{{ postgresql_bootstrap_member | default('', true) }}"
  patroni_region: "{{ patroni_region | default('', true) | string }}"
  own_patroni: "{{ resilience_patroni_config | length > 0 }}"
# A change of these values needs more than new files, such as packages or PostgreSQL roles. So a host cannot undo it.
__resilience_layout:
  hosts: "{{ groups[resilience_cluster] | difference(__resilience_members) | sort }}"
  gateways: "{{ groups[resilience_gateways_group] | default([]) | intersect(groups[resilience_cluster]) | sort }}"
  repository 2: "{{ hostvars[__resilience_members | min].pgbackrest_s3_endpoint | default('') | length > 0 }}"
  pgbackrest_receiver_enabled: "{{ hostvars[__resilience_members | min].pgbackrest_receiver_enabled | default(false) | bool }}"
  postgresql_application_roles: "{{ hostvars[__resilience_members | min].postgresql_application_roles | default([]) | map(attribute='name') | sort }}"
  health_port: "{{ hostvars[__resilience_members | min].health_port | default(8008) | int }}"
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
__resilience_repositories: "{{ groups[resilience_repositories_group] | default([]) | select('in', groups[resilience_cluster]) }}"
__resilience_adoptees: "{{ __resilience_members + __resilience_repositories }}"
# Hosts that keep the operator's settings and rules for new members.
__resilience_keepers: >-
  {{ groups[resilience_observers_group] | default([]) | select('in', groups[resilience_cluster]) | list + __resilience_repositories }}
# The options of the modules adoption and adoption_info.
__resilience_adoptee: >-
  {{ {'config_dir': '/etc/postgresql/%s/%s' | format(resilience_postgresql_version, resilience_postgresql_cluster_name),
      'data_dir': resilience_postgresql_data_directory, 'port': resilience_postgresql_port | int, 'stanza': resilience_stanza | string,
      'roles': [resilience_probe_user, resilience_monitor_user, resilience_replication_user], 'database': resilience_probe_database,
      'slots': __resilience_slots, 'settings': postgresql_settings | default({}) | list,
      'archive_also': postgresql_archive_also | default(''),
      'patroni': {'name': inventory_hostname, 'address': resilience_address, 'engine': resilience_ha_engine, 'unit': resilience_patroni_unit,
                  'config': resilience_patroni_config, 'port': patroni_rest_port | default(8009) | int,
                  'members': __resilience_members, 'tls': resilience_patroni_tls | bool, 'authority': __resilience_authority}} }}
__resilience_authority: "{{ lookup('ansible.builtin.file', resilience_tls_ca | default('', true), errors='ignore') | default('', true) }}"
__resilience_adopted_repository: >-
  {{ {'stanza': resilience_stanza | string, 'path': pgbackrest_repo1_path | default('/var/lib/pgbackrest'),
      'user': pgbackrest_user | default('postgres'), 'passphrase': resilience_cipher_passphrase,
      'encrypted': pgbackrest_repo1_encrypted | default(true) | bool, 'retention_days': resilience_objectives.retention_days | int} }}
# Whether the primary of an adopted cluster cannot archive WAL until it restarts.
__resilience_unarchived: "{{ __resilience_adopting and hostvars[__resilience_adoption.primary].__postgresql_unarchived | default(false) }}"
