# Bad changes of an inventory, which the playbook configure must survive. `make bench ONLY=bad_changes` applies each of them to the lab.
#
# name: of the change
# set: the variables that a user would set in the inventory
# ends: refused, before any host has changed, or undone, by the hosts after the change was live
# says: words of the reason, so that a change cannot end for another reason

# --- refused: PostgreSQL finds an error in the settings ---------------------------------------------------------------
- {name: unknown_setting, ends: refused, says: unrecognized configuration parameter, set: {postgresql_settings: {no_such_setting: 1}}}
- {name: wrong_unit, ends: refused, says: 'invalid value for parameter "work_mem"', set: {postgresql_settings: {work_mem: 64 MegaBytes}}}
- {name: out_of_range, ends: refused, says: outside the valid range, set: {postgresql_settings: {checkpoint_completion_target: 5}}}
- {name: wrong_network, ends: refused, says: invalid CIDR mask,
   set: {postgresql_hba_entries: [hostssl all all 10.0.0.0/33 scram-sha-256]}}
- {name: number_as_text, ends: refused, says: postgresql_max_connections, set: {postgresql_max_connections: many}}

# --- refused: PostgreSQL would accept them, but not start again -------------------------------------------------------
- {name: missing_library, ends: refused, says: could not access file,
   set: {postgresql_settings: {shared_preload_libraries: pg_stat_statementz}}}
- {name: more_memory_than_the_host, ends: refused, says: but this host has, set: {postgresql_shared_buffers: 4TB}}
- {name: no_huge_pages, ends: refused, says: huge pages, set: {postgresql_settings: {huge_pages: "on"}}}
- {name: address_of_another_host, ends: refused, says: could not listen on, set: {postgresql_listen_addresses: 192.0.2.1}}
- {name: another_socket, ends: refused, says: Debian sets it, set: {postgresql_settings: {unix_socket_directories: /nowhere}}}
- {name: another_cluster, ends: refused, says: neither renames a cluster, set: {resilience_postgresql_cluster_name: other}}

# --- refused: PostgreSQL would run, but applications would fail -------------------------------------------------------
- {name: statements_time_out, ends: refused, says: applications cannot, set: {postgresql_settings: {statement_timeout: 1ms}}}
- {name: transactions_time_out, ends: refused, says: applications cannot,
   set: {postgresql_settings: {idle_in_transaction_session_timeout: 100ms}}}
- {name: sessions_time_out, ends: refused, says: applications cannot, set: {postgresql_settings: {idle_session_timeout: 100ms}}}
- {name: old_password_hashes, ends: refused, says: password authentication failed, set: {postgresql_settings: {password_encryption: md5}}}
- {name: unknown_storage, ends: refused, says: does not exist, set: {postgresql_settings: {default_table_access_method: columnar}}}
- {name: no_temporary_files, ends: refused, says: temp_file_limit, set: {postgresql_settings: {temp_file_limit: 0}}}
- {name: read_only, ends: refused, says: no client could write, set: {postgresql_settings: {default_transaction_read_only: "on"}}}
- {name: no_archive, ends: refused, says: pgBackRest archives WAL, set: {postgresql_settings: {archive_command: /bin/true}}}
- {name: unknown_confirmers, ends: refused, says: set resilience_protection instead,
   set: {postgresql_settings: {synchronous_standby_names: FIRST 2 (nobody)}}}

- {name: missing_confirmer, ends: refused, says: Commits would wait for,
   set: {resilience_protection: sync_strict, pgbackrest_receiver_name: nobody}}

# --- refused: the gateway would refuse clients or lose them -----------------------------------------------------------
- {name: same_port_twice, ends: refused, says: are the same, set: {gateway_readonly_port: 5000}}
- {name: short_wait, ends: refused, says: fail in a switchover, set: {gateway_query_wait_seconds: 1}}
- {name: late_reconnect, ends: refused, says: wait long for a new primary, set: {gateway_server_login_retry_seconds: 3600}}
- {name: pool_above_the_server, ends: refused, says: but PostgreSQL accepts, set: {gateway_pool_size: 500}}
- {name: hasty_health_check, ends: refused, says: would count as lost, set: {gateway_check_timeout_ms: 1}}
- {name: stale_health, ends: refused, says: clients would lose a healthy primary, set: {health_stale_after: 0.04}}
- {name: wrong_health_port, ends: refused, says: the gateway does not reach a primary, set: {gateway_health_port: 1}}
- {name: foreign_gateway_address, ends: refused, says: does not have the address, set: {gateway_haproxy_address: 192.0.2.1}}
- {name: few_clients, ends: refused, says: clients are connected now, set: {gateway_max_client_connections: 2}}
- {name: no_encryption, ends: refused, says: gateway_client_tls, set: {gateway_client_tls: disable}}

# --- refused: a standby could not start again until its primary restarts ----------------------------------------------
- {name: fewer_connections_than_the_primary, ends: refused, says: max_connections decreases, set: {postgresql_max_connections: 150}}
- {name: fewer_workers_than_the_primary, ends: refused, says: max_worker_processes decreases,
   set: {postgresql_settings: {max_worker_processes: 2}}}
- {name: fewer_locks_than_the_primary, ends: refused, says: max_locks_per_transaction decreases,
   set: {postgresql_settings: {max_locks_per_transaction: 10}}}

# --- undone: a standby could not reconnect ----------------------------------------------------------------------------
- {name: wrong_replication_password, ends: undone, says: could not reconnect to its primary,
   set: {resilience_replication_password: not the password}}

# --- undone: applications cannot log in -------------------------------------------------------------------------------
- {name: no_tls, ends: undone, says: hostssl record cannot match, set: {postgresql_settings: {ssl: "off"}}}
- name: another_certificate
  ends: undone
  says: applications cannot log in
  set:
    postgresql_settings:
      ssl_cert_file: /etc/ssl/certs/ssl-cert-snakeoil.pem
      ssl_key_file: /etc/ssl/private/ssl-cert-snakeoil.key

# --- undone: WAL would no longer reach the repositories ---------------------------------------------------------------
- {name: wrong_repository_port, ends: undone, says: pgBackRest cannot use its repositories, set: {pgbackrest_port: 8433}}
- {name: wrong_store_port, ends: undone, says: pgBackRest cannot use its repositories, set: {lab_s3_port: 8334}}
- {name: wrong_store_secret, ends: undone, says: pgBackRest cannot use its repositories, set: {lab_s3_key_secret: not the secret}}
- {name: wrong_store_key, ends: undone, says: pgBackRest cannot use its repositories, set: {lab_s3_key: nobody}}
- {name: wrong_store_region, ends: undone, says: pgBackRest cannot use its repositories, set: {lab_s3_region: nowhere}}
- {name: wrong_bucket, ends: undone, says: pgBackRest cannot use its repositories, set: {lab_s3_bucket: nothing}}
- {name: wrong_store_folder, ends: undone, says: pgBackRest cannot use its repositories, set: {lab_s3_folder: /nothing}}
- {name: wrong_store_name, ends: undone, says: pgBackRest cannot use its repositories, set: {lab_s3_uri_style: host}}
- {name: wrong_passphrase, ends: undone, says: pgBackRest cannot use its repositories,
   set: {resilience_cipher_passphrase: not the passphrase of these repositories}}
- {name: no_archiving_process, ends: undone, says: pgBackRest cannot use its repositories, set: {pgbackrest_process_max: 0}}
- {name: impossible_compression, ends: undone, says: pgBackRest cannot use its repositories, set: {pgbackrest_compress_level: 99}}

# --- undone: the gateway cannot ask for passwords --------------------------------------------------------------------
- {name: wrong_lookup_password, ends: undone, says: could not look up the passwords,
   set: {resilience_lookup_password: not the password}}

# --- monitoring and the repository host -------------------------------------------------------------------------------
- {name: watchdog_without_host, ends: refused, says: amtool found an error, set: {monitoring_watchdog_url: "http://[nowhere"}}
- {name: exporter_on_a_taken_port, ends: undone, says: prometheus-node-exporter.service does not keep running, set: {monitoring_node_port: 5432}}
- {name: wrong_repository_folder, ends: undone, says: pgBackRest cannot use its repositories, set: {pgbackrest_repo1_path: /var/lib/nothing}}
