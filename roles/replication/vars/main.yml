---
__replication_slots: "{{ resilience_layout.slots | reject('==', resilience_host.slot) }}"
__replication_passfile: "/etc/fraiseql-resilience/replication{{ resilience_host.turn }}.pgpass"
# For a primary, the timeline comes from the current WAL file, because pg_control has the old one until the first checkpoint.
__replication_question: >-
  SELECT json_build_object(
  'name', '{{ inventory_hostname }}',
  'primary', NOT pg_is_in_recovery(),
  'well', NOT pg_is_in_recovery() OR EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'),
  'system', (SELECT system_identifier::text FROM pg_control_system()),
  'timeline', CASE WHEN pg_is_in_recovery() THEN (SELECT received_tli FROM pg_stat_wal_receiver)
  ELSE ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int END,
  'senders', (SELECT coalesce(json_agg(application_name ORDER BY application_name), '[]') FROM pg_stat_replication
  WHERE application_name <> 'pg_basebackup'),
  'slots', (SELECT coalesce(json_agg(slot_name), '[]') FROM pg_replication_slots),
  'limits', (SELECT json_object_agg(name, setting::int) FROM pg_settings WHERE name IN ('max_connections',
  'max_worker_processes', 'max_wal_senders', 'max_prepared_transactions', 'max_locks_per_transaction')))
__replication_ask:
  [runuser, --user=postgres, --, timeout, "10", psql, --no-psqlrc, --tuples-only, --no-align,
   "--dbname=dbname=postgres options=-csearch_path=pg_catalog", "--port={{ resilience_postgresql_port }}"]
# Answers of the members in this run, the primary's first.
__replication_said: >-
  {{ resilience_layout.members | intersect(ansible_play_hosts) | map('extract', hostvars, ['__replication_answer'])
     | select('defined') | map(attribute='stdout', default='') | select('match', '^ *[{]') | map('from_json')
     | sort(attribute='primary', reverse=true) }}
__replication_primaries: "{{ __replication_said | selectattr('primary') | map(attribute='name') }}"
# Names that more than one standby or pg_receivewal uses on the primary.
__replication_doubled: >-
  {%- set names = __replication_said | selectattr('primary') | map(attribute='senders') | flatten -%}
  {%- set found = [] -%}
  {%- for name in names | unique if names | select('==', name) | length > 1 -%}
  {%- set _ = found.append(name) -%}
  {%- endfor -%}
  {{ found }}
# Settings of this member that are lower than the primary's.
__replication_below: >-
  {%- set own = (__replication_answer.stdout | from_json).limits -%}
  {%- set found = [] -%}
  {%- for name, value in (__replication_said | selectattr('primary') | map(attribute='limits') | first | default({})) | dictsort
      if own[name] < value -%}
  {%- set _ = found.append(name ~ ' is ' ~ own[name] ~ ' instead of ' ~ value) -%}
  {%- endfor -%}
  {{ found }}
# During a planned switchover, the prepared standby has already read the archive to its end. It does not ask again while clients wait.
__replication_restore_command: >-
  test ! -e /run/resilience-promotion/archive-exhausted
  && /usr/local/lib/fraiseql-resilience/restore_wal.py --lenient %f "%p"
