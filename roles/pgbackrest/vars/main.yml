---
__pgbackrest_is_repository: "{{ 'repositories' in resilience_host.functions }}"
__pgbackrest_is_member: "{{ 'members' in resilience_host.functions }}"
__pgbackrest_backs_up: "{{ inventory_hostname in resilience_layout.backup_hosts }}"
# Members and a repository host reach each other through pgBackRest's TLS servers. A store needs none.
__pgbackrest_serves: "{{ resilience_layout.repository_host | length > 0 }}"
# The options of each store, by the number of its repository.
__pgbackrest_stores: >-
  {{ dict(resilience_layout.repos[resilience_layout.repository_hosts | length :]
          | zip(pgbackrest_repositories | map('fraiseql.resilience.store_options'))) }}
__pgbackrest_receives: "{{ inventory_hostname in resilience_layout.receivers | map(attribute='host') }}"
__pgbackrest_library: /usr/local/lib/fraiseql-resilience
__pgbackrest_locks: /etc/tmpfiles.d/resilience-pgbackrest.conf
__pgbackrest_received: /var/lib/fraiseql-resilience/received-wal
__pgbackrest_version: >-
  {{ __pgbackrest_answer.stdout | default('') | regex_search('[0-9]+([.][0-9]+)+') | default('0', true) }}
# Generations of the key, with their passphrases. The one in use comes first.
__pgbackrest_generations: >-
  {{ resilience_cipher_passphrase | fraiseql.resilience.key_generations(generation=resilience_cipher_generation,
     old=resilience_cipher_passphrases_old, serving=pgbackrest_serving_generation, places=resilience_layout.repos) }}
__pgbackrest_serving_path: "{{ pgbackrest_repo1_path }}{{ __pgbackrest_generations[0].suffix }}"
# Commands that may use repositories of earlier keys, on all hosts and only on those that take backups.
__pgbackrest_reading: [archive-get, info, repo-get, repo-ls, restore, verify]
# A new place gets an empty stanza for each earlier key. Without it, no recovery could know that it has all WAL.
__pgbackrest_keeping: [expire, stanza-create, stanza-delete]
# Repositories of earlier keys, in which backups still expire.
__pgbackrest_expiring: "{{ __pgbackrest_generations | rejectattr('written') | map(attribute='repos') | flatten }}"
# The generation in use on this host, or 0 if pgBackRest is not configured yet.
__pgbackrest_served: "{{ __pgbackrest_told.stdout | default('', true) | int }}"
__pgbackrest_switch: "{{ __pgbackrest_served | int not in [0, pgbackrest_serving_generation | int] }}"
# pg_receivewal in repository.json.
__pgbackrest_receiver:
  name: "{{ pgbackrest_receiver_name }}"
  slot: "{{ resilience_layout.receivers[0].slot }}"
  directory: "{{ pgbackrest_receiver_directory }}"
  unit: resilience-receivewal.service
  user: "{{ resilience_host.logins.replication }}"
  passfile: "/etc/fraiseql-resilience/replication{{ resilience_host.turn }}.pgpass"
  ca: "{{ resilience_host.tls.ca }}"
  health_port: "{{ __resilience_health_port }}"
  keep_mb: "{{ pgbackrest_receiver_keep_mb | int }}"
  limit_mb: "{{ pgbackrest_receiver_limit_mb | int }}"
# On members, role postgresql creates the collection's own directories.
__pgbackrest_directories: >-
  {%- set own = ([pgbackrest_log_path]
        + ((__pgbackrest_generations | map(attribute='suffix') | map('regex_replace', '^', pgbackrest_repo1_path) | sort
            + ([__pgbackrest_received, pgbackrest_receiver_directory] if __pgbackrest_receives | bool else []))
           if __pgbackrest_is_repository | bool else [])
        + ([pgbackrest_spool_path, __pgbackrest_received] if __pgbackrest_is_member | bool else [])) -%}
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
