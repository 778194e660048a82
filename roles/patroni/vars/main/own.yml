---
# The configuration of a Patroni that the collection sets up.

# Patroni's dynamic configuration.
__patroni_shared_own:
  ttl: "{{ patroni_ttl_seconds | int }}"
  loop_wait: "{{ patroni_loop_wait_seconds | int }}"
  retry_timeout: "{{ patroni_retry_timeout_seconds | int }}"
  maximum_lag_on_failover: "{{ patroni_maximum_lag_bytes | int }}"
  check_timeline: true
  # If etcd fails, the primary continues as long as all members answer it.
  failsafe_mode: true
  # If the primary crashes, Patroni fails over at once and does not try to restart it.
  primary_start_timeout: 0
  synchronous_mode: "{{ resilience_protection != 'async' }}"
  synchronous_mode_strict: "{{ resilience_protection == 'sync_strict' }}"
  # With as many as the largest region has members, at least one synchronous standby is in another region than the primary.
  synchronous_node_count: >-
    {{ 1 if resilience_layout.patroni_region
       else resilience_layout.members | map('extract', resilience_layout.hosts) | groupby('region') | map('last') | map('length') | max }}
  fraiseql_resilience_fast_failover: "{{ resilience_layout.fast_failover }}"
  slots: "{{ dict(__patroni_receivers | product([{'type': 'physical'}])) }}"
  postgresql: {use_pg_rewind: true, use_slots: true, parameters: "{{ __patroni_parameters }}"}
# How a member logs in to another one.
__patroni_login:
  username: "{{ resilience_host.logins.replication }}"
  password: "{{ resilience_replication_password }}"
  sslmode: verify-full
  sslrootcert: "{{ resilience_host.tls.ca }}"
# The member's own configuration, /etc/patroni/config.yml.
__patroni_own:
  scope: "{{ resilience_cluster }}"
  name: "{{ inventory_hostname }}"
  etcd3:
    hosts: "{{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.etcd, '{place}:{etcd_client_port}') }}"
    protocol: https
    cacert: "{{ resilience_host.tls.ca }}"
    cert: "{{ resilience_host.tls.cert }}"
    key: "{{ resilience_host.tls.key }}"
    username: patroni
    password: "{{ __resilience_patroni_password }}"
  restapi:
    listen: "{{ patroni_listen_address }}:{{ patroni_rest_port }}"
    connect_address: "{{ resilience_host.place }}:{{ patroni_rest_port }}"
    certfile: "{{ resilience_host.tls.cert }}"
    keyfile: "{{ resilience_host.tls.key }}"
    cafile: "{{ resilience_host.tls.ca }}"
    # Anyone may read. A change needs this password, a certificate of the hosts' authority, and the address of a member.
    authentication: {username: patroni, password: "{{ ('API of ' ~ __resilience_patroni_password) | hash('sha256') }}"}
    verify_client: optional
    allowlist: "{{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.members, '{address}') }}"
  ctl:
    certfile: "{{ resilience_host.tls.cert }}"
    keyfile: "{{ resilience_host.tls.key }}"
    cacert: "{{ resilience_host.tls.ca }}"
  # Initial dynamic configuration. Patroni writes it to etcd when it takes over the cluster.
  bootstrap:
    dcs: "{{ __patroni_shared }}"
  postgresql:
    listen: "{{ resilience_host.settings.postgresql_listen_addresses }}:{{ resilience_postgresql_port }}"
    connect_address: "{{ resilience_host.place }}:{{ resilience_postgresql_port }}"
    use_unix_socket: true
    # The certificates are not valid for localhost.
    use_unix_socket_repl: true
    data_dir: "{{ resilience_host.postgresql.data }}"
    config_dir: "{{ resilience_host.postgresql.config }}"
    bin_dir: "{{ resilience_host.postgresql.bin }}"
    # Patroni knows this setting from version 3.0.3 on.
    bin_name: {pg_rewind: /usr/local/lib/fraiseql-resilience/pg_rewind.py}
    pgpass: /var/lib/fraiseql-resilience/patroni.pgpass
    authentication:
      superuser: {username: postgres}
      replication: "{{ __patroni_login }}"
      rewind: "{{ __patroni_login }}"
    create_replica_methods: [pgbackrest, basebackup]
    pgbackrest: "{{ __patroni_pgbackrest }}"
    basebackup: [{checkpoint: fast}]
    recovery_conf:
      restore_command: "{{ __patroni_restore_command }}"
    parameters:
      unix_socket_directories: /var/run/postgresql
      # Debian's own tools expect the log here.
      logging_collector: "on"
      log_directory: /var/log/postgresql
      log_filename: "postgresql-{{ resilience_host.postgresql.version }}-{{ resilience_postgresql_cluster_name }}.log"
  tags: >-
    {{ {'nofailover': __patroni_is_excluded, 'nosync': __patroni_is_excluded}
       | combine({'remote_region': 'excluded' if __patroni_is_excluded else 'admitted'} if __patroni_is_remote else {}) }}
# A playbook admits the members of another region while that region has the primary.
__patroni_is_excluded: "{{ __patroni_is_remote and 'admitted' not in __patroni_there.stdout_lines }}"
