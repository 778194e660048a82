---
# Operating system user of the probes.
__observer_user: resilience-probe
# The gateway for the probe: the first one of the cluster.
__observer_gateway: >-
  {{ groups[resilience_cluster] | intersect(groups[resilience_gateways_group | default('gateways')] | default([])) | sort | first | default('') }}
# The cluster's members with address, port, region and SSH port, in a fixed order.
__observer_members: >-
  {%- set members = [] -%}
  {%- for host in groups[resilience_cluster] | intersect(groups[resilience_members_group | default('members')]) | sort -%}
  {%- set _ = members.append({
        'name': host,
        'address': hostvars[host].resilience_address | default(host),
        'port': hostvars[host].resilience_postgresql_port | default(resilience_postgresql_port) | int,
        'region': hostvars[host].resilience_region | default(''),
        'ssh_port': (hostvars[host].observer_ssh_port | default(observer_ssh_port) | int) or hostvars[host].ansible_port | default(22) | int}) -%}
  {%- endfor -%}
  {{ members }}
# The hosts of the collection's own etcd, with address and port.
__observer_etcd: >-
  {%- set found = [] -%}
  {%- for host in __resilience_placed.hosts.etcd | sort if resilience_ha_engine == 'patroni' -%}
  {%- set _ = found.append({
        'name': host,
        'address': hostvars[host].resilience_address | default(host),
        'port': hostvars[host].etcd_client_port | default(2379) | int}) -%}
  {%- endfor -%}
  {{ found }}
# Describes the cluster for programs and modules on this host (/etc/fraiseql-resilience/observer.json). Receivers have the name that the
# primary knows. One expression, because ansible-core before 2.19 turns numbers in separate templates into text.
__observer_descriptor: >-
  {{ {'cluster': resilience_cluster,
      'members': __observer_members,
      'receivers': __resilience_receivers | map(attribute='name') | list,
      'gateway': {'host': hostvars[__observer_gateway].resilience_address | default(__observer_gateway),
                  'port': observer_gateway_port | int,
                  'database': resilience_probe_database,
                  'sslmode': observer_gateway_sslmode},
      'patroni': {'port': patroni_rest_port | default(8009) | int} | combine({'plain': not resilience_patroni_tls | bool} if resilience_patroni_config else {})
                 if resilience_ha_engine == 'patroni' else none,
      'etcd': __observer_etcd,
      'monitor_user': resilience_monitor_user ~ __resilience_turn,
      'probe_user': resilience_probe_user ~ __resilience_turn,
      'pgpass': __observer_pgpass_path,
      'ca': __resilience_tls ~ '/ca.crt'} }}
# A running probe still needs the file with the earlier passwords, so each turn has its own file.
__observer_pgpass_path: "/etc/fraiseql-resilience/{{ 'probe' ~ __resilience_turn ~ '.' if __resilience_turn else '' }}pgpass"
# The probe's login, as a service of libpq.
__observer_service: |
  [probe]
  dbname={{ resilience_probe_database }}
  user={{ resilience_probe_user ~ __resilience_turn }}
  passfile={{ __observer_pgpass_path }}
  sslmode=require
  connect_timeout=5
# Logins for libpq. Colons and backslashes in passwords are escaped.
__observer_pgpass: |
  *:*:*:{{ resilience_probe_user ~ __resilience_turn }}:{{ resilience_probe_password | ansible.builtin.regex_replace('([:\\])', '\\\1') }}
  {{ __resilience_monitor_pgpass }}
