---
__patroni_members: "{{ groups[resilience_members_group] | select('in', groups[resilience_cluster]) }}"
__patroni_version: "{{ resilience_postgresql_version | int }}"
__patroni_name: "{{ __patroni_version }}/{{ resilience_postgresql_cluster_name }}"
__patroni_data: "{{ resilience_postgresql_data_directory }}"
__patroni_config: "/etc/postgresql/{{ __patroni_name }}"
__patroni_server_unit: "postgresql@{{ __patroni_version }}-{{ resilience_postgresql_cluster_name }}.service"
__patroni_home: "{{ patroni_region | default(hostvars[__patroni_members | first].resilience_region, true) | string }}"
__patroni_etcd: "{{ groups[resilience_etcd_group] | default([]) | select('in', groups[resilience_cluster]) }}"
__patroni_etcd_hosts: >-
  {%- set hosts = [] -%}
  {%- for host in __patroni_etcd -%}
  {%- set address = hostvars[host].resilience_address | default(host) -%}
  {%- set _ = hosts.append(('[' ~ address ~ ']' if ':' in address else address) ~ ':' ~ (etcd_client_port | default(2379))) -%}
  {%- endfor -%}
  {{ hosts }}
__patroni_tls: "{{ __resilience_tls }}"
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
# failsafe_mode: if etcd fails, the primary continues as long as all members answer it.
# primary_start_timeout: if the primary crashes, Patroni fails over at once and does not try to restart it.
__patroni_shared: "{{ __patroni_shared_adopted if resilience_patroni_config else __patroni_shared_own }}"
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
# How Patroni builds a standby.
__patroni_pgbackrest:
  command: /usr/bin/pgbackrest --stanza={{ resilience_stanza }} --type=standby --delta restore
  keep_data: true
  no_params: true
__patroni_is_remote: "{{ resilience_region | string != __patroni_home }}"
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
# What tasks/adopted.yml has read. In check mode, an adoption has not written its record yet.
__patroni_record: "{{ __patroni_read.stdout_lines[0] | b64decode | from_json if __patroni_read.stdout_lines[:1] | select else __postgresql_adopted }}"
__patroni_is_new: "{{ __patroni_read.stdout_lines | length < 2 }}"
# The operator's configuration. A new member gets the primary's, with its own name and address.
__patroni_theirs: >-
  {{ __patroni_read.stdout_lines[1] | b64decode | from_yaml if not __patroni_is_new else __patroni_record.patroni | combine({
       'name': inventory_hostname,
       'restapi': {'listen': '%s:%s' | format(patroni_listen_address, patroni_rest_port),
                   'connect_address': '%s:%s' | format(__resilience_place, patroni_rest_port)},
       'postgresql': {'listen': '*:%s' | format(resilience_postgresql_port),
                      'connect_address': '%s:%s' | format(__resilience_place, resilience_postgresql_port)}}, recursive=true) }}
__patroni_authorization: >-
  {{ 'Basic ' ~ ('%(username)s:%(password)s' % __patroni_theirs.restapi.authentication) | b64encode
     if __patroni_theirs.restapi.authentication | default(none) else '' }}
# What Patroni must not set, because its values would override the collection's files. None removes a setting.
__patroni_yielded: >-
  {{ {'pg_hba': none, 'pg_ident': none,
      'parameters': dict((__patroni_record.yielded + postgresql_settings | default({}) | list) | difference(__patroni_parameters) | sort | product([none]))} }}
# The operator's timeouts and limits stay, unless the inventory sets a limit.
__patroni_shared_adopted: >-
  {%- set variables = {'max_replication_slots': 'postgresql_max_wal_senders', 'wal_keep_size': 'postgresql_wal_keep_size_mb'} -%}
  {%- set limits = {} -%}
  {%- for name, value in __patroni_parameters.items()
      if variables[name] | default('postgresql_' ~ name) in hostvars[inventory_hostname] or name in postgresql_settings | default({}) -%}
  {%- set _ = limits.update({name: value}) -%}
  {%- endfor -%}
  {{ {'synchronous_mode': resilience_protection != 'async' and ('quorum' if __patroni_record.quorum else true),
      'synchronous_mode_strict': resilience_protection == 'sync_strict' or __patroni_record.strict,
      'slots': dict(__patroni_receivers | product([{'type': 'physical'}])),
      'postgresql': __patroni_yielded | combine({'parameters': limits}, recursive=true)} }}
# The tag remote_region says that the collection has set the other two. So it removes them when patroni_region changes.
__patroni_tags: "{{ __patroni_tags_remote if __patroni_is_remote else __patroni_tags_home }}"
__patroni_their_tags: "{{ __patroni_theirs.tags | default({}, true) }}"
__patroni_tags_remote: >-
  {{ {'nosync': true} if __patroni_their_tags.nofailover | default(false) else {'nofailover': true, 'nosync': true, 'remote_region': true} }}
__patroni_tags_home: "{{ {'nofailover': none, 'nosync': none, 'remote_region': none} if 'remote_region' in __patroni_their_tags else {} }}"
# Patroni uses bootstrap.dcs again if etcd has lost the cluster's state.
__patroni_extended: >-
  {{ __patroni_theirs | fraiseql.resilience.patroni_merged({
       'bootstrap': {'dcs': {'postgresql': __patroni_yielded}},
       'postgresql': __patroni_yielded | combine({
         'create_replica_method': none, 'create_replica_methods': ['pgbackrest', 'basebackup'], 'pgbackrest': __patroni_pgbackrest,
         'recovery_conf': {'restore_command': __patroni_restore_command}}),
       'tags': __patroni_tags}) }}
__patroni_differs: "{{ __patroni_is_new or __patroni_extended != __patroni_theirs }}"
