---
__patroni_members: "{{ groups[resilience_members_group] | select('in', groups[resilience_cluster]) }}"
__patroni_version: "{{ resilience_postgresql_version | int }}"
__patroni_name: "{{ __patroni_version }}/{{ resilience_postgresql_cluster_name }}"
__patroni_data: "{{ resilience_postgresql_data_directory }}"
__patroni_config: "/etc/postgresql/{{ __patroni_name }}"
__patroni_server_unit: "postgresql@{{ __patroni_version }}-{{ resilience_postgresql_cluster_name }}.service"
__patroni_home: "{{ patroni_region | default(hostvars[__patroni_members | first].resilience_region, true) | string }}"
__patroni_receivers: >-
  {{ __resilience_receivers | map(attribute='name') | map('lower') | map('regex_replace', '[^a-z0-9_]', '_') }}
# The same program as in role replication.
__patroni_restore_command: /usr/local/lib/fraiseql-resilience/restore_wal.py --lenient %f "%p"
# Patroni sets these itself, so values in PostgreSQL's configuration files have no effect. Both must have the same text: the playbook
# configure compares them.
__patroni_parameters: >-
  {{ {'max_connections': postgresql_max_connections | default(200) | int,
      'max_wal_senders': postgresql_max_wal_senders | default(16) | int,
      'max_replication_slots': postgresql_max_wal_senders | default(16) | int,
      'wal_keep_size': (postgresql_wal_keep_size_mb | default(256) | string) ~ 'MB',
      'wal_level': postgresql_wal_level | default('replica'),
      'wal_log_hints': 'on', 'hot_standby': 'on'}
     | combine(postgresql_settings | default({}) | dict2items
               | selectattr('key', 'in', ['max_worker_processes', 'max_prepared_transactions', 'max_locks_per_transaction',
                                          'track_commit_timestamp']) | items2dict,
               {'track_commit_timestamp': postgresql_settings.track_commit_timestamp | lower}
               if (postgresql_settings | default({})).track_commit_timestamp | default is boolean else {}) }}
# Patroni's dynamic configuration, which all members share in etcd. It is one expression, because ansible-core before 2.19 turns numbers
# in separate templates into text.
__patroni_shared: "{{ __patroni_shared_adopted if resilience_patroni_config else __patroni_shared_own }}"
# How Patroni builds a standby.
__patroni_pgbackrest:
  command: /usr/bin/pgbackrest --stanza={{ resilience_stanza }} --type=standby --delta restore
  keep_data: true
  no_params: true
__patroni_is_remote: "{{ resilience_region | string != __patroni_home }}"
