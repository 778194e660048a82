---
# The configuration of a Patroni that the collection sets up.
__patroni_etcd: "{{ groups[resilience_etcd_group] | default([]) | select('in', groups[resilience_cluster]) }}"
__patroni_etcd_hosts: >-
  {%- set hosts = [] -%}
  {%- for host in __patroni_etcd -%}
  {%- set address = hostvars[host].resilience_address | default(host) -%}
  {%- set _ = hosts.append(('[' ~ address ~ ']' if ':' in address else address) ~ ':' ~ (etcd_client_port | default(2379))) -%}
  {%- endfor -%}
  {{ hosts }}
__patroni_tls: "{{ __resilience_tls }}"
# failsafe_mode: if etcd fails, the primary continues as long as all members answer it.
# primary_start_timeout: if the primary crashes, Patroni fails over at once and does not try to restart it.
__patroni_shared_own: >-
  {{ {'ttl': patroni_ttl_seconds | int,
      'loop_wait': patroni_loop_wait_seconds | int,
      'retry_timeout': patroni_retry_timeout_seconds | int,
      'maximum_lag_on_failover': patroni_maximum_lag_bytes | int,
      'check_timeline': true,
      'failsafe_mode': true,
      'primary_start_timeout': 0,
      'synchronous_mode': resilience_protection != 'async',
      'synchronous_mode_strict': resilience_protection == 'sync_strict',
      'slots': dict(__patroni_receivers | product([{'type': 'physical'}])),
      'postgresql': {'use_pg_rewind': true, 'use_slots': true, 'parameters': __patroni_parameters}} }}
# How a member logs in to another one.
__patroni_login:
  username: "{{ resilience_replication_user ~ __resilience_turn }}"
  password: "{{ resilience_replication_password }}"
  sslmode: verify-full
  sslrootcert: "{{ __patroni_tls }}/ca.crt"
# The member's own configuration, /etc/patroni/config.yml.
__patroni_own:
  scope: "{{ resilience_cluster }}"
  name: "{{ inventory_hostname }}"
  etcd3:
    hosts: "{{ __patroni_etcd_hosts }}"
    protocol: https
    cacert: "{{ __patroni_tls }}/ca.crt"
    cert: "{{ __patroni_tls }}/host.crt"
    key: "{{ __patroni_tls }}/host.key"
    username: patroni
    password: "{{ __resilience_patroni_password }}"
  restapi:
    listen: "{{ patroni_listen_address }}:{{ patroni_rest_port }}"
    connect_address: "{{ __resilience_place }}:{{ patroni_rest_port }}"
    certfile: "{{ __patroni_tls }}/host.crt"
    keyfile: "{{ __patroni_tls }}/host.key"
    cafile: "{{ __patroni_tls }}/ca.crt"
    # Anyone may read. A change needs a certificate of the hosts' authority, and the address of a member.
    verify_client: optional
    allowlist: >-
      {%- set found = [] -%}
      {%- for host in __patroni_members -%}{%- set _ = found.append(hostvars[host].resilience_address | default(host)) -%}{%- endfor -%}
      {{ found }}
  ctl:
    certfile: "{{ __patroni_tls }}/host.crt"
    keyfile: "{{ __patroni_tls }}/host.key"
    cacert: "{{ __patroni_tls }}/ca.crt"
  # Initial dynamic configuration. Patroni writes it to etcd when it takes over the cluster.
  bootstrap:
    dcs: "{{ __patroni_shared }}"
  postgresql:
    listen: "{{ postgresql_listen_addresses | default('*') }}:{{ resilience_postgresql_port }}"
    connect_address: "{{ __resilience_place }}:{{ resilience_postgresql_port }}"
    use_unix_socket: true
    # The certificates are not valid for localhost.
    use_unix_socket_repl: true
    data_dir: "{{ __patroni_data }}"
    config_dir: "{{ __patroni_config }}"
    bin_dir: "/usr/lib/postgresql/{{ __patroni_version }}/bin"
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
      log_filename: "postgresql-{{ __patroni_version }}-{{ resilience_postgresql_cluster_name }}.log"
  tags:
    nofailover: "{{ __patroni_is_remote }}"
    nosync: "{{ __patroni_is_remote }}"
