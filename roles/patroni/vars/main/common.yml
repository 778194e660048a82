---
__patroni_receivers: "{{ resilience_layout.receivers | map(attribute='slot') }}"
# The same program as in role replication.
__patroni_restore_command: /usr/local/lib/fraiseql-resilience/restore_wal.py --lenient %f "%p"
# Patroni sets these itself, so values in PostgreSQL's configuration files have no effect. Both must have the same text: the playbook
# configure compares them.
__patroni_parameters: "{{ __patroni_limits | combine(__patroni_sites_limits, __patroni_tracking) }}"
__patroni_limits:
  max_connections: "{{ resilience_host.settings.postgresql_max_connections }}"
  max_wal_senders: "{{ resilience_host.settings.postgresql_max_wal_senders }}"
  max_replication_slots: "{{ resilience_host.settings.postgresql_max_wal_senders }}"
  wal_keep_size: "{{ resilience_host.settings.postgresql_wal_keep_size_mb }}MB"
  wal_level: "{{ resilience_host.settings.postgresql_wal_level }}"
  wal_log_hints: "on"
  hot_standby: "on"
__patroni_sites_limits: >-
  {{ postgresql_settings | default({}) | dict2items | selectattr('key', 'in',
       ['max_worker_processes', 'max_prepared_transactions', 'max_locks_per_transaction', 'track_commit_timestamp']) | items2dict }}
__patroni_tracking: >-
  {{ {'track_commit_timestamp': postgresql_settings.track_commit_timestamp | lower}
     if __patroni_sites_limits.track_commit_timestamp | default is boolean else {} }}
# Patroni's dynamic configuration, which all members share in etcd.
__patroni_shared: "{{ __patroni_shared_adopted if resilience_patroni_config else __patroni_shared_own }}"
# How Patroni builds a standby.
__patroni_pgbackrest:
  command: /usr/bin/pgbackrest --stanza={{ resilience_stanza }} --type=standby --delta restore
  keep_data: true
  no_params: true
__patroni_is_remote: "{{ resilience_layout.patroni_region not in ['', resilience_host.region] }}"
