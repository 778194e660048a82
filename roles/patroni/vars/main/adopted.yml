---
# The changes to the configuration of an adopted Patroni.

# What tasks/adopted.yml has read. In check mode, an adoption has not written its record yet.
__patroni_record: "{{ __patroni_read.stdout_lines[0] | b64decode | from_json if __patroni_read.stdout_lines[:1] | select else __postgresql_adopted }}"
__patroni_is_new: "{{ __patroni_read.stdout_lines | length < 2 }}"
# The operator's configuration. A new member gets the primary's, with its own name and address.
__patroni_theirs: >-
  {{ __patroni_read.stdout_lines[1] | b64decode | from_yaml if not __patroni_is_new else __patroni_record.patroni | combine({
       'name': inventory_hostname,
       'restapi': {'listen': '%s:%s' | format(patroni_listen_address, patroni_rest_port),
                   'connect_address': '%s:%s' | format(resilience_host.place, patroni_rest_port)},
       'postgresql': {'listen': '*:%s' | format(resilience_postgresql_port),
                      'connect_address': '%s:%s' | format(resilience_host.place, resilience_postgresql_port)}}, recursive=true) }}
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
