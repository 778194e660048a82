---
__postgresql_members: "{{ groups[resilience_members_group] | select('in', groups[resilience_cluster]) }}"
__postgresql_bootstrap_member: "{{ postgresql_bootstrap_member | default(__postgresql_members | first, true) }}"
__postgresql_version: "{{ resilience_postgresql_version | int }}"
__postgresql_name: "{{ __postgresql_version }}/{{ resilience_postgresql_cluster_name }}"
__postgresql_config: "/etc/postgresql/{{ __postgresql_name }}"
__postgresql_data: "{{ resilience_postgresql_data_directory }}"
__postgresql_try: >-
  /usr/local/lib/fraiseql-resilience/try_postgresql.py --config {{ __postgresql_config }} --name NAME
  --programs /usr/lib/postgresql/{{ __postgresql_version }}/bin %s
__postgresql_server_unit: "postgresql@{{ __postgresql_version }}-{{ resilience_postgresql_cluster_name }}.service"
# Settings that postgresql_settings may not have, because recovery depends on them, with the reason or the variable to set.
__postgresql_settings_owned:
  archive_command: pgBackRest archives WAL
  archive_library: pgBackRest archives WAL
  archive_mode: always on
  archive_timeout: set postgresql_archive_timeout_seconds instead
  config_file: Debian sets it
  data_directory: Debian sets it
  external_pid_file: Debian sets it
  full_page_writes: always on
  fsync: always on
  hba_file: Debian sets it
  hot_standby: always on
  ident_file: Debian sets it
  lc_messages: always C
  listen_addresses: set postgresql_listen_addresses instead
  max_connections: set postgresql_max_connections instead
  max_replication_slots: set postgresql_max_wal_senders instead
  max_slot_wal_keep_size: set postgresql_max_slot_wal_keep_size_mb instead
  max_wal_senders: set postgresql_max_wal_senders instead
  port: set resilience_postgresql_port instead
  primary_conninfo: role replication sets it
  primary_slot_name: role replication sets it
  recovery_target_timeline: always latest
  restore_command: role replication sets it
  shared_buffers: set postgresql_shared_buffers instead
  synchronous_commit: always on
  synchronous_standby_names: set resilience_protection instead
  unix_socket_directories: Debian sets it
  wal_keep_size: set postgresql_wal_keep_size_mb instead
  wal_level: set postgresql_wal_level instead
  wal_log_hints: always on
__postgresql_settings_refused: "{{ (postgresql_settings | fraiseql.resilience.settings_harm(owned=__postgresql_settings_owned)).refused }}"
# Sessions of one full pool on each gateway. Without a gateway, every connection may run a query.
__postgresql_busy_sessions: >-
  {{ groups[resilience_gateways_group] | default([]) | select('in', groups[resilience_cluster]) | map('extract', hostvars)
     | map(attribute='gateway_pool_size', default=20) | map('int') | sum or postgresql_max_connections }}
# The unit that starts, stops and reloads PostgreSQL.
__postgresql_unit: "{{ resilience_patroni_unit if 'managed' in __postgresql_there.stdout_lines else __postgresql_server_unit }}"
__postgresql_packages:
  - "postgresql-{{ __postgresql_version }}"
  - "postgresql-client-{{ __postgresql_version }}"
  - python3-psycopg
# This file exists while the task creates the member's files. If it is left over, a run was interrupted, and its files do not count as
# data.
__postgresql_half_made: "{{ __postgresql_config }}.half-made"
__postgresql_receivers: "{{ __resilience_receivers | map(attribute='name') }}"
# The cluster's other hosts, with their addresses and what pg_hba.conf must allow them. If an address is unknown, pg_hba.conf gets the
# name.
__postgresql_sources: >-
  {%- set found = [] -%}
  {%- for host in groups[resilience_cluster] | difference([inventory_hostname]) | sort -%}
  {%- set place = hostvars[host].resilience_address | default(host) -%}
  {%- set known = __postgresql_there.stdout_lines | select('match', 'address ') | map('split') | selectattr('1', 'equalto', place)
        | map('last') | list -%}
  {%- set _ = found.append({
        'host': host,
        'addresses': known | default([place], true) | map('regex_replace', '^([0-9.]+)$', '\\1/32')
                     | map('regex_replace', '^(.*:.*)$', '\\1/128') | list,
        'clients': [resilience_probe_user] + hostvars[host].gateway_users | default([]) | map(attribute='name') | list
                   if host in groups[resilience_gateways_group] | default([]) else [],
        'rewinds': host in __postgresql_members,
        'replicates': host in __postgresql_members + __resilience_receivers | map(attribute='host') | list,
        'looks': host in groups[resilience_observers_group] | default([]) + groups[resilience_repositories_group] | default([])}) -%}
  {%- endfor -%}
  {{ found }}
# Roles that log in through the gateways.
__postgresql_gateway_clients: >-
  {%- set gateways = groups[resilience_gateways_group] | default([]) | select('in', groups[resilience_cluster]) | list -%}
  {{ ([resilience_probe_user] if gateways else []) + (__postgresql_gateway_users + postgresql_application_roles) | map(attribute='name') | unique }}
__postgresql_gateway_users: >-
  {{ groups[resilience_gateways_group] | default([]) | select('in', groups[resilience_cluster]) | map('extract', hostvars)
     | selectattr('gateway_users', 'defined') | map(attribute='gateway_users') | flatten | unique }}
# Roles that programs log in as from the second generation of their password on. Each one acts as the role whose password it was first.
__postgresql_login_roles: >-
  {%- set found = [] -%}
  {%- if __resilience_turn -%}
  {%- set _ = found.extend([
        {'name': resilience_replication_user ~ __resilience_turn, 'acts_as': resilience_replication_user,
         'password': resilience_replication_password, 'replication': true},
        {'name': resilience_monitor_user ~ __resilience_turn, 'acts_as': resilience_monitor_user, 'password': resilience_monitor_password},
        {'name': resilience_probe_user ~ __resilience_turn, 'acts_as': resilience_probe_user, 'password': resilience_probe_password},
        {'name': 'resilience_lookup' ~ __resilience_turn, 'acts_as': 'resilience_lookup', 'password': __resilience_lookup_password}]) -%}
  {%- endif -%}
  {%- for user in __postgresql_gateway_users if user.password_generation | default(1) | int > 1 -%}
  {%- set _ = found.append({'name': user.name | fraiseql.resilience.login_role(user.password_generation), 'acts_as': user.name,
        'password': user.password}) -%}
  {%- endfor -%}
  {{ found }}
# Roles that the same programs may have used before.
__postgresql_former_roles: >-
  {%- set found = [] -%}
  {%- for role in __postgresql_login_roles -%}
  {%- set _ = found.append({'name': role.acts_as, 'login': 'refused'}) -%}
  {%- for name in [role.acts_as ~ '_a', role.acts_as ~ '_b'] if name != role.name -%}
  {%- set _ = found.append({'name': name, 'login': 'refused', 'acts_as': role.acts_as}) -%}
  {%- endfor -%}
  {%- endfor -%}
  {{ found }}
# From the second generation of its password on, an application logs in as another role. Until then, its own role has the password.
__postgresql_application_accounts: >-
  {%- set moved = __postgresql_gateway_users | selectattr('password_generation', 'defined') | selectattr('password_generation', 'gt', 1)
        | map(attribute='name') -%}
  {%- set found = [] -%}
  {%- for role in postgresql_application_roles -%}
  {%- set _ = found.append(role | combine({'login': 'unchanged' if role.name in moved else 'allowed'})) -%}
  {%- endfor -%}
  {{ found }}
__postgresql_places: >-
  {%- set found = [] -%}
  {%- for host in groups[resilience_cluster] -%}{%- set _ = found.append(hostvars[host].resilience_address | default(host)) -%}{%- endfor -%}
  {{ found }}
# Finds the first line of postgresql_hba_entries and postgresql_peer_networks for each connected client. Prints "client" if there is no
# such line, and "refused" if the line rejects the client or cannot check its md5 password. In doubt (a host name, a netmask, a group
# role), a line that admits counts, and a line that rejects does not.
__postgresql_clients: >-
  SELECT DISTINCT format('%s %s %s', CASE WHEN method IS NULL THEN 'client' ELSE 'refused' END, host(client_addr), usename)
  FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) JOIN pg_authid AS account ON account.oid = usesysid
  LEFT JOIN LATERAL (
  SELECT word[5:6] AS method FROM unnest(ARRAY[{%- for line in postgresql_hba_entries %}'{{ line | replace("'", "''") }}', {% endfor -%}
  {%- for network in postgresql_peer_networks %}'hostssl all all {{ network }} scram-sha-256', {% endfor -%}
  '']) WITH ORDINALITY AS lines (line, place),
  LATERAL (SELECT ARRAY(SELECT found[1] FROM regexp_matches(line, '(?:"[^"]*"|,[[:space:]]+|[^[:space:]"])+', 'g') AS found) AS word) AS split,
  LATERAL (SELECT 'reject' <> ALL (word[5:6]) AS admits) AS kind
  WHERE word[1] LIKE 'host%' AND word[1] <> CASE WHEN ssl THEN 'hostnossl' ELSE 'hostssl' END
  AND (admits OR word[1] <> 'hostgssenc' AND regexp_split_to_array(replace(word[2], '"', ''), ',[[:space:]]*')
  && CASE WHEN datname IS NULL THEN ARRAY['replication'] ELSE ARRAY['all', datname::text] END)
  AND (admits AND word[3] ~ '(^|,)[[:space:]]*[+@/]'
  OR regexp_split_to_array(replace(word[3], '"', ''), ',[[:space:]]*') && ARRAY['all', usename::text])
  AND CASE WHEN word[4] ~ '^[0-9A-Fa-f.:]+/[0-9]+$' THEN client_addr <<= word[4]::inet ELSE admits OR word[4] = 'all' END
  ORDER BY place LIMIT 1) AS deciding ON true
  WHERE client_addr IS NOT NULL AND CASE WHEN method IS NULL
  THEN NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'resilience_clients' AND pg_has_role(usesysid, oid, 'MEMBER'))
  ELSE 'reject' = ANY (method) OR 'scram-sha-256' = ANY (method) AND account.rolpassword LIKE 'md5%' END
# Connected clients that the new pg_hba.conf would refuse, each as "<role> from <address>".
__postgresql_locked_out: >-
  {%- set found = [] -%}
  {%- set own = __postgresql_there.stdout_lines | select('match', 'own ') | map('split') | flatten -%}
  {%- for line in __postgresql_there.stdout_lines | select('match', 'refused ' if __postgresql_adopted | default({}) else '(client|refused) ') -%}
  {%- set kind, address, role = line.split(' ', 2) -%}
  {%- set known = __postgresql_own_roles + ([role] if kind == 'client' else []) if address in own else [] -%}
  {%- for source in __postgresql_sources if [address ~ '/32', address ~ '/128'] | intersect(source.addresses) -%}
  {%- set _ = known.extend((source.clients if kind == 'client' else []) + __postgresql_own_roles) -%}
  {%- endfor -%}
  {%- set names = [role, role | regex_replace('_[ab]$', '')] -%}
  {%- if names | intersect(known) | length == 0 -%}{%- set _ = found.append(role ~ ' from ' ~ address) -%}{%- endif -%}
  {%- endfor -%}
  {{ found }}
__postgresql_own_roles: "{{ [resilience_monitor_user, resilience_probe_user, resilience_replication_user, 'resilience_lookup'] }}"
__postgresql_question: >-
  SELECT json_build_object(
  'name', '{{ inventory_hostname }}',
  'role', CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'primary' END,
  'checksums', current_setting('data_checksums'))
__postgresql_had_data: >-
  {{ 'data' in __postgresql_there.stdout_lines and 'half-made' not in __postgresql_there.stdout_lines }}
# A new cluster is created only if this run reached every member and none of them has data. In a play with `serial`, the other members
# were not asked yet.
__postgresql_begins: >-
  {{ postgresql_begin_allowed | bool and inventory_hostname == __postgresql_bootstrap_member
     and __postgresql_members | difference(ansible_play_batch) | length == 0
     and __postgresql_members | map('extract', hostvars, ['__postgresql_there', 'stdout_lines'])
         | select('contains', 'data') | reject('contains', 'half-made') | length == 0 }}
__postgresql_to_make: >-
  {{ 'config' not in __postgresql_there.stdout_lines or 'half-made' in __postgresql_there.stdout_lines
     or __postgresql_begins | bool }}
# In check mode, a member that would be created has no data yet.
__postgresql_has_data: >-
  {{ (__postgresql_had_data | bool or __postgresql_begins | bool)
     and not (ansible_check_mode and __postgresql_to_make | bool) }}
__postgresql_primaries: >-
  {{ __postgresql_members | intersect(ansible_play_hosts) | map('extract', hostvars, ['__postgresql_answer'])
     | select('defined') | map(attribute='stdout', default='') | select('search', '"role" : "primary"')
     | map('from_json') | map(attribute='name') }}
# Drop-in that runs the start guard.
__postgresql_guard: "/etc/systemd/system/{{ __postgresql_server_unit }}.d/resilience.conf"
# Whether this role restarts members. In the playbook site, the last play does it instead.
__postgresql_restarts_here: true
# The playbook that restarts members, and that messages name. Only configure also switches over.
__postgresql_restart_playbook: site
# Whether to only plan the restarts that the new configuration needs.
__postgresql_planning: "{{ ansible_check_mode }}"
# In a cluster that began with PostgreSQL 14 or older, every role can create functions in the schema public.
__postgresql_ask:
  [runuser, --user=postgres, --, timeout, "10", psql, --no-psqlrc, --tuples-only, --no-align,
   "--dbname=dbname=postgres options=-csearch_path=pg_catalog", "--port={{ resilience_postgresql_port }}"]
# Lists the settings that only a restart changes: the value in use, the last value in the configuration files or else the default, the same
# without this role's file, and whether the setting waits for a restart. After a restore, recovery_target_timeline waits, too, but only a
# recovery uses it.
__postgresql_waiting_question: >-
  WITH files AS (SELECT lower(name) AS name, setting, sourcefile, seqno FROM pg_file_settings)
  SELECT json_build_object(
  'name', '{{ inventory_hostname }}',
  'primary', NOT pg_is_in_recovery(),
  'fixed', (SELECT json_agg(json_build_array(s.name, s.setting, coalesce(f.setting, s.boot_val, ''),
  coalesce(o.setting, s.boot_val, ''), s.pending_restart) ORDER BY s.name) FROM pg_settings s
  LEFT JOIN (SELECT DISTINCT ON (name) * FROM files ORDER BY name, seqno DESC) f ON f.name = lower(s.name)
  LEFT JOIN (SELECT DISTINCT ON (name) * FROM files WHERE sourcefile NOT LIKE '%/conf.d/resilience.conf' ORDER BY name, seqno DESC) o
  ON o.name = lower(s.name) WHERE s.context = 'postmaster' AND s.name NOT LIKE 'recovery_target%'),
  'limits', (SELECT json_object_agg(name, setting::int) FROM pg_settings WHERE name IN ('max_connections',
  'max_worker_processes', 'max_wal_senders', 'max_prepared_transactions', 'max_locks_per_transaction')))
# The answers of the members in this run.
__postgresql_waiting: >-
  {{ __postgresql_members | intersect(ansible_play_hosts) | map('extract', hostvars, ['__postgresql_said']) | select('defined')
     | map(attribute='stdout', default='') | select('match', '^ *[{]') | map('from_json') }}
__postgresql_restarts: >-
  {{ __postgresql_waiting | fraiseql.resilience.restart_plan(allowed=postgresql_restart_allowed | bool,
     primary_allowed=postgresql_restart_primary_allowed | bool, playbook=__postgresql_restart_playbook) }}
# In pg_hba.conf of an adopted cluster, the operator's lines follow this line.
__postgresql_border: "# The lines below are yours. The playbook site does not change them."
__postgresql_newline: "\n"
# The hosts that keep what new members inherit. An operation has chosen an observer that answers.
__postgresql_keepers: "{{ (groups['resilience_observer_' ~ resilience_cluster] | default([]) + __resilience_keepers) | unique }}"
# The operator's values of managed settings in an adopted cluster. A variable in the inventory replaces such a value.
__postgresql_kept: >-
  {%- set variables = {
        'max_replication_slots': 'postgresql_max_wal_senders', 'max_slot_wal_keep_size': 'postgresql_max_slot_wal_keep_size_mb',
        'max_standby_streaming_delay': 'postgresql_standby_delay_seconds', 'wal_keep_size': 'postgresql_wal_keep_size_mb'} -%}
  {%- set found = {} -%}
  {%- for name, value in (__postgresql_adopted.kept | default({})).items()
      if variables[name] | default('postgresql_' ~ name) not in hostvars[inventory_hostname] -%}
  {%- set _ = found.update({name: "'%s'" | format(value | replace("'", "''"))}) -%}
  {%- endfor -%}
  {{ found }}
__postgresql_earlier_archive: >-
  {{ __resilience_found.host.server.archive_command
     if inventory_hostname in __resilience_adoption.members | default([]) and not ansible_check_mode
     and not __postgresql_stanza_exists | default(false) else none }}
# In check mode, the tasks that configure and start PostgreSQL need a host on which it is installed.
__postgresql_uninstalled: >-
  {{ ansible_check_mode and __resilience_apt | default({}) is changed and inventory_hostname not in __resilience_adoption.members | default([]) }}
__postgresql_patroni_config: "{{ resilience_patroni_config or '/etc/patroni/config.yml' }}"
# Patroni renames postgresql.conf when it first starts PostgreSQL, and then writes its own.
__postgresql_main_file: >-
  {{ __postgresql_config }}/postgresql{{ '.base' if resilience_patroni_config and 'renamed' in __postgresql_there.stdout_lines else '' }}.conf
