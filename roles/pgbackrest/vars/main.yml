---
__pgbackrest_members: "{{ groups[resilience_members_group] | intersect(groups[resilience_cluster]) | sort }}"
__pgbackrest_repositories: "{{ groups[resilience_repositories_group] | intersect(groups[resilience_cluster]) | sort }}"
__pgbackrest_is_repository: "{{ inventory_hostname in __pgbackrest_repositories }}"
__pgbackrest_receives: "{{ inventory_hostname in __pgbackrest_repositories and pgbackrest_receiver_enabled | bool }}"
__pgbackrest_has_s3: "{{ pgbackrest_s3_endpoint | length > 0 }}"
__pgbackrest_tls_directory: "{{ __resilience_tls }}"
__pgbackrest_library: /usr/local/lib/fraiseql-resilience
__pgbackrest_received: /var/lib/fraiseql-resilience/received-wal
__pgbackrest_version: >-
  {{ __pgbackrest_answer.stdout | default('') | regex_search('[0-9]+([.][0-9]+)+') | default('0', true) }}
# Generations of the key, with their passphrases. The one in use comes first.
__pgbackrest_generations: >-
  {{ resilience_cipher_passphrase | fraiseql.resilience.key_generations(generation=resilience_cipher_generation,
     old=resilience_cipher_passphrases_old, serving=pgbackrest_serving_generation) }}
__pgbackrest_serving_path: "{{ pgbackrest_repo1_path }}{{ __pgbackrest_generations[0].suffix }}"
# Commands that may use repositories of earlier keys, on all hosts and only on the repository host.
__pgbackrest_reading: [archive-get, info, repo-get, repo-ls, restore, verify]
__pgbackrest_removing: [expire, stanza-delete]
# Repositories of earlier keys, in which backups still expire.
__pgbackrest_expiring: >-
  {{ __pgbackrest_generations | rejectattr('written') | map(attribute='repos')
     | map('first' if pgbackrest_s3_endpoint | length == 0 else 'list') | flatten }}
# The generation in use on this host, or 0 if pgBackRest is not configured yet.
__pgbackrest_served: "{{ __pgbackrest_told.stdout | default('', true) | int }}"
__pgbackrest_switch: "{{ __pgbackrest_served | int not in [0, pgbackrest_serving_generation | int] }}"
__pgbackrest_repos: "{{ [1, 2] if pgbackrest_s3_endpoint | length > 0 else [1] }}"
# One expression, because ansible-core before 2.19 turns numbers in separate templates into text.
__pgbackrest_receiver: >-
  {{ {'name': pgbackrest_receiver_name,
      'slot': pgbackrest_receiver_name | lower | regex_replace('[^a-z0-9_]', '_'),
      'directory': pgbackrest_receiver_directory,
      'unit': 'resilience-receivewal.service',
      'user': resilience_replication_user ~ __resilience_turn,
      'passfile': '/etc/fraiseql-resilience/replication' ~ __resilience_turn ~ '.pgpass',
      'ca': __pgbackrest_tls_directory ~ '/ca.crt',
      'health_port': pgbackrest_health_port | int,
      'keep_mb': pgbackrest_receiver_keep_mb | int,
      'limit_mb': pgbackrest_receiver_limit_mb | int} }}
# Data directory of each member. A member's own variables take precedence over those of the repository host.
__pgbackrest_paths: >-
  {%- set found = {} -%}
  {%- for host in __pgbackrest_members -%}
  {%- set own = hostvars[host] -%}
  {%- set name = own.resilience_postgresql_cluster_name | default(resilience_postgresql_cluster_name) -%}
  {%- set version = own.resilience_postgresql_version | default(pgbackrest_postgresql_version) -%}
  {%- set _ = found.update({host: own.pgbackrest_postgresql_path | default(own.resilience_postgresql_data_directory)
        | default('/var/lib/postgresql/%s/%s' | format(version, name)
          if [name, version | string] != [resilience_postgresql_cluster_name, resilience_postgresql_version | string]
          else pgbackrest_postgresql_path)}) -%}
  {%- endfor -%}
  {{ found }}
# On members, role postgresql creates the collection's own directories.
__pgbackrest_directories: >-
  {%- set own = ([pgbackrest_log_path]
        + ((__pgbackrest_generations | map(attribute='suffix') | map('regex_replace', '^', pgbackrest_repo1_path) | sort
            + ([__pgbackrest_received, pgbackrest_receiver_directory] if __pgbackrest_receives | bool else []))
           if __pgbackrest_is_repository | bool else [pgbackrest_spool_path, __pgbackrest_received])) -%}
  {%- set open = [('/etc/fraiseql-resilience', 'root'), ('/var/lib/fraiseql-resilience', pgbackrest_user), (__pgbackrest_library, 'root')]
        if __pgbackrest_is_repository | bool else [] -%}
  {%- set found = [] -%}
  {%- for path, owner in open -%}
  {%- set _ = found.append({'dest': path, 'directory': true, 'owner': owner, 'group': owner, 'mode': '0755'}) -%}
  {%- endfor -%}
  {%- for path in own -%}
  {%- set _ = found.append({'dest': path, 'directory': true, 'owner': pgbackrest_user, 'group': pgbackrest_user, 'mode': '0750'}) -%}
  {%- endfor -%}
  {{ found }}
# For pgBackRest, * means only IPv4. :: means both families, but fails on a host without IPv6.
__pgbackrest_listen_address: >-
  {{ '::' if pgbackrest_listen_address == '*' and 'dual-stack' in __pgbackrest_answer.stdout_lines | default([]) else pgbackrest_listen_address }}
