---
__postgresql_bootstrap_member: "{{ postgresql_bootstrap_member | default(resilience_layout.members | first, true) }}"
__postgresql_try: >-
  /usr/local/lib/fraiseql-resilience/try_postgresql.py --config {{ resilience_host.postgresql.config }} --name NAME
  --programs {{ resilience_host.postgresql.bin }} %s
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
  {{ resilience_layout.gateways | map('extract', resilience_layout.hosts, ['settings', 'gateway_pool_size']) | sum or postgresql_max_connections }}
# The unit that starts, stops and reloads PostgreSQL.
__postgresql_unit: "{{ resilience_patroni_unit if 'managed' in __postgresql_there.stdout_lines else resilience_host.postgresql.unit }}"
# This file exists while the task creates the member's files. If it is left over, a run was interrupted, and its files do not count as
# data.
__postgresql_half_made: "{{ resilience_host.postgresql.config }}.half-made"
# The other hosts that pg_hba.conf admits, and the connected clients that it would refuse.
__postgresql_access: >-
  {{ resilience_layout | fraiseql.resilience.hba_access(inventory_hostname, __postgresql_users_by_gateway, __postgresql_there.stdout_lines,
       __postgresql_adopted | default({}) | length > 0) }}
# The description of the cluster does not have them, because they may have passwords.
__postgresql_users_by_gateway: >-
  {{ dict(resilience_layout.gateways | zip(resilience_layout.gateways | map('extract', hostvars) | map(attribute='gateway_users', default=[]))) }}
# Roles that log in through the gateways.
__postgresql_gateway_clients: >-
  {{ ([resilience_probe_user] if resilience_layout.gateways else []) + (__postgresql_gateway_users + postgresql_application_roles)
     | map(attribute='name') | unique }}
__postgresql_gateway_users: "{{ __postgresql_users_by_gateway.values() | flatten | unique }}"
# Roles that programs log in as from the second generation of their password on. Each one acts as the role whose password it was first.
__postgresql_turns: >-
  {{ (__postgresql_own_passwords | map('combine', {'password_generation': resilience_password_generation}) + __postgresql_gateway_users)
     | fraiseql.resilience.password_turns }}
__postgresql_own_passwords:
  - {name: "{{ resilience_replication_user }}", password: "{{ resilience_replication_password }}", replication: true}
  - {name: "{{ resilience_monitor_user }}", password: "{{ resilience_monitor_password }}"}
  - {name: "{{ resilience_probe_user }}", password: "{{ resilience_probe_password }}"}
  - {name: resilience_lookup, password: "{{ __resilience_lookup_password }}"}
# From the second generation of its password on, an application logs in as another role. Until then, its own role has the password.
__postgresql_application_accounts: >-
  {{ postgresql_application_roles | rejectattr('name', 'in', __postgresql_turns.replaced_by) | map('combine', {'login': 'allowed'})
     + postgresql_application_roles | selectattr('name', 'in', __postgresql_turns.replaced_by) | map('combine', {'login': 'unchanged'}) }}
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
     and resilience_layout.members | difference(ansible_play_batch) | length == 0
     and resilience_layout.members | map('extract', hostvars, ['__postgresql_there', 'stdout_lines'])
         | select('contains', 'data') | reject('contains', 'half-made') | length == 0 }}
__postgresql_to_make: >-
  {{ 'config' not in __postgresql_there.stdout_lines or 'half-made' in __postgresql_there.stdout_lines
     or __postgresql_begins | bool }}
# In check mode, a member that would be created has no data yet.
__postgresql_has_data: >-
  {{ (__postgresql_had_data | bool or __postgresql_begins | bool)
     and not (ansible_check_mode and __postgresql_to_make | bool) }}
__postgresql_primaries: >-
  {{ resilience_layout.members | intersect(ansible_play_hosts) | map('extract', hostvars, ['__postgresql_answer'])
     | select('defined') | map(attribute='stdout', default='') | select('search', '"role" : "primary"')
     | map('from_json') | map(attribute='name') }}
# Drop-in that runs the start guard.
__postgresql_guard: "/etc/systemd/system/{{ resilience_host.postgresql.unit }}.d/resilience.conf"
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
  {{ resilience_layout.members | intersect(ansible_play_hosts) | map('extract', hostvars, ['__postgresql_said']) | select('defined')
     | map(attribute='stdout', default='') | select('match', '^ *[{]') | map('from_json') }}
__postgresql_restarts: >-
  {{ __postgresql_waiting | fraiseql.resilience.restart_plan(allowed=postgresql_restart_allowed | bool,
     primary_allowed=postgresql_restart_primary_allowed | bool, playbook=__postgresql_restart_playbook) }}
# In pg_hba.conf of an adopted cluster, the operator's lines follow this line.
__postgresql_border: "# The lines below are yours. The playbook site does not change them."
__postgresql_newline: "\n"
# The hosts that keep what new members inherit.
__postgresql_keepers: "{{ __resilience_keepers }}"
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
  {{ resilience_host.postgresql.config }}/postgresql{{ '.base' if resilience_patroni_config and 'renamed' in __postgresql_there.stdout_lines else '' }}.conf
