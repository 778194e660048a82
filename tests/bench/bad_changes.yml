# Bad changes of an inventory, which the playbook configure must survive. `make acceptance` applies each of them to the lab.
#
# One change for each way in which a change is found. The unit tests of the roles try many more values on real programs.
#
# name: of the change
# set: the variables that a user would set in the inventory
# ends: refused, before any host has changed, or undone, by the hosts after the change was live
# says: words of the reason, so that a change cannot end for another reason

# --- refused: PostgreSQL finds an error in the settings ---------------------------------------------------------------
- {name: wrong_unit, ends: refused, says: 'invalid value for parameter "work_mem"', set: {postgresql_settings: {work_mem: 64 MegaBytes}}}
- {name: wrong_network, ends: refused, says: invalid CIDR mask,
   set: {postgresql_hba_entries: [hostssl all all 10.0.0.0/33 scram-sha-256]}}
- {name: number_as_text, ends: refused, says: postgresql_max_connections, set: {postgresql_max_connections: many}}

# --- refused: PostgreSQL would accept them, but not start again -------------------------------------------------------
- {name: another_socket, ends: refused, says: Debian sets it, set: {postgresql_settings: {unix_socket_directories: /nowhere}}}
- {name: another_cluster, ends: refused, says: neither renames a cluster, set: {resilience_postgresql_cluster_name: other}}

# --- refused: PostgreSQL would run, but applications would fail -------------------------------------------------------
- {name: unknown_storage, ends: refused, says: does not exist, set: {postgresql_settings: {default_table_access_method: columnar}}}
- {name: no_archive, ends: refused, says: pgBackRest archives WAL, set: {postgresql_settings: {archive_command: /bin/true}}}
- {name: unknown_confirmers, ends: refused, says: set resilience_protection instead,
   set: {postgresql_settings: {synchronous_standby_names: FIRST 2 (nobody)}}}

- {name: missing_confirmer, ends: refused, says: Commits would wait for,
   set: {resilience_protection: sync_strict, pgbackrest_receiver_name: nobody}}

# --- refused: the gateway would refuse clients or lose them -----------------------------------------------------------
- {name: pool_above_the_server, ends: refused, says: but PostgreSQL accepts, set: {gateway_pool_size: 500}}
- {name: stale_health, ends: refused, says: clients would lose a healthy primary, set: {health_stale_after: 0.04}}
- {name: wrong_health_port, ends: refused, says: the gateway does not reach a primary, set: {gateway_health_port: 1}}
- {name: few_clients, ends: refused, says: clients are connected now, set: {gateway_max_client_connections: 2}}
- {name: no_encryption, ends: refused, says: gateway_client_tls, set: {gateway_client_tls: disable}}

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
- {name: wrong_store_secret, ends: undone, says: pgBackRest cannot use its repositories, set: {lab_s3_key_secret: not the secret}}
- {name: wrong_passphrase, ends: undone, says: pgBackRest cannot use its repositories,
   set: {resilience_cipher_passphrase: not the passphrase of these repositories}}

# --- undone: the gateway cannot ask for passwords --------------------------------------------------------------------
- {name: wrong_lookup_password, ends: undone, says: could not look up the passwords,
   set: {resilience_lookup_password: not the password}}

# --- monitoring and the repository host -------------------------------------------------------------------------------
- {name: watchdog_without_host, ends: refused, says: amtool found an error, set: {monitoring_watchdog_url: "http://[nowhere"}}
- {name: exporter_on_a_taken_port, ends: undone, says: prometheus-node-exporter.service does not keep running, set: {monitoring_node_port: 5432}}
- {name: wrong_repository_folder, ends: undone, says: pgBackRest cannot use its repositories, set: {pgbackrest_repo1_path: /var/lib/nothing}}
