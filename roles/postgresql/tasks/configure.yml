---
# pgBackRest restores pg_control last. Without this file, a restore is not complete.
- name: configure | Read the state of PostgreSQL on the member
  fraiseql.resilience.shell_info:
    cmd: |
      test -e {{ (resilience_host.postgresql.data ~ '/global/pg_control') | quote }} && echo data
      test -e {{ (resilience_host.postgresql.config ~ '/postgresql.conf') | quote }} && echo config
      test -e {{ __postgresql_half_made | quote }} && echo half-made
      test -e {{ __postgresql_patroni_config | quote }} && echo managed
      test -e {{ (resilience_host.postgresql.config ~ '/postgresql.base.conf') | quote }} && echo renamed
      test -e /etc/fraiseql-resilience/member.json && echo member
      test -e /etc/fraiseql-resilience/adopted.json && echo adopted
      for place in {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.hosts, '{address}') | map('quote') | join(' ') }}; do
        getent ahosts "$place" | while read -r address _; do echo "address $place $address"; done | sort -u
      done
      awk '/^MemTotal:/ { print "memory", int($2 / 1024) }' /proc/meminfo
      echo "own 127.0.0.1 ::1 $(hostname -I)"
      # Exit code 2 means that psql could not log in: the server has just stopped, or its old pg_hba.conf refuses postgres.
      if pg_isready --quiet --port={{ resilience_postgresql_port }}; then
        runuser --user=postgres -- timeout 10 psql -XAtqw --dbname='dbname=postgres options=-csearch_path=pg_catalog' \
          --port={{ resilience_postgresql_port }} --command={{ __postgresql_clients | quote }} || [ $? -eq 2 ] || echo unread
      fi
      true
  register: __postgresql_there

- name: configure | Warn about risky settings
  ansible.builtin.debug:
    msg: "WARNING: {{ __postgresql_risks | join('. ') }}"
  vars:
    __postgresql_memory: "{{ __postgresql_there.stdout_lines | select('match', 'memory ') | map('split') | map('last') | first | default(0) }}"
    __postgresql_risks: >-
      {{ (postgresql_settings | fraiseql.resilience.settings_harm(sessions=__postgresql_busy_sessions, memory_mb=__postgresql_memory)).warnings }}
  when: postgresql_settings | length > 0 and __postgresql_risks | length > 0

- name: configure | Check that resilience_ha_engine is patroni if Patroni runs here
  fraiseql.resilience.require:
    that: resilience_ha_engine == 'patroni' or 'managed' not in __postgresql_there.stdout_lines
    message: >-
      Patroni manages {{ inventory_hostname }} ({{ __postgresql_patroni_config }} exists), but resilience_ha_engine is
      {{ resilience_ha_engine }}
    next_step: set resilience_ha_engine to patroni, or remove Patroni from the cluster as README.md of role patroni describes

# Another version, name or port in the inventory must not create a second, empty cluster beside the running one.
- name: configure | Check that the playbook configure finds the member's PostgreSQL
  fraiseql.resilience.require:
    that: not __postgresql_to_make | bool
    message: >-
      {{ inventory_hostname }} has no PostgreSQL cluster {{ resilience_host.postgresql.name }}, and the playbook configure creates none
    next_step: correct resilience_postgresql_version and resilience_postgresql_cluster_name. To create the cluster, run the playbook site
    next_playbook: site
  when: not __resilience_restarts_here | default(true)

- name: configure | Read the operator's settings and rules if the cluster was adopted
  ansible.builtin.include_tasks:
    file: adopted.yml
    apply:
      tags: [postgresql_configure]
  when: "'adopted' in __postgresql_there.stdout_lines or 'member' not in __postgresql_there.stdout_lines"

- name: configure | Check that PostgreSQL listed its connected clients
  fraiseql.resilience.require:
    that: "'unread' not in __postgresql_there.stdout_lines"
    message: >-
      PostgreSQL on {{ inventory_hostname }} accepts connections, but did not list its clients, so the new pg_hba.conf could lock
      some of them out: {{ __postgresql_there.stderr }}
    next_step: check postgresql_peer_networks and postgresql_hba_entries, and whether PostgreSQL is overloaded

- name: configure | Check that pg_hba.conf admits every connected client
  fraiseql.resilience.require:
    that: __postgresql_access.locked_out | length == 0
    message: >-
      pg_hba.conf of {{ inventory_hostname }} would refuse the next login of clients that are connected now:
      {{ __postgresql_access.locked_out | join(', ') }}
    next_step: >-
      add the networks of these clients to postgresql_peer_networks, or add lines for them to postgresql_hba_entries, before lines that
      reject them. Clients without TLS or with an md5 password need such a line. To lock a client out, end its sessions first

- name: configure | Check that no repository has backups before a new cluster is created
  ansible.builtin.include_role:
    name: fraiseql.resilience.pgbackrest
    tasks_from: unused.yml
    apply:
      tags: [postgresql_configure]
  when: __postgresql_begins | bool and 1 in resilience_layout.repos

# The first directory belongs to root if root created it for another cluster. The second one does if it is a mount point.
- name: configure | Make the Linux user postgres own PostgreSQL's directories
  fraiseql.resilience.files:
    files: >-
      {{ [{'dest': resilience_host.postgresql.config | dirname, 'directory': true, 'owner': 'postgres', 'group': 'postgres', 'mode': '0755'}]
         + ([] if 'data' in __postgresql_there.stdout_lines else
            [{'dest': resilience_host.postgresql.data, 'directory': true, 'owner': 'postgres', 'group': 'postgres', 'mode': '0700'}]) }}
  when: __postgresql_to_make | bool

- name: configure | Show where the new member gets its configuration
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }}: {{ resilience_host.postgresql.config }}/ changes, because pg_createcluster creates it"
  when: ansible_diff_mode and __postgresql_to_make | bool

# Creates the configuration and, if the cluster begins on this member, its data. Other members get their data later, from the repository.
# After an interrupted run, the task deletes only files of that run, and only if no server ever ran on them: PostgreSQL writes
# postmaster.opts at its first start.
# It runs as postgres, because postgres owns these directories and could redirect root with a link. Debian gives the log to the group adm,
# and the key of a new cluster to ssl-cert.
- name: configure | Create the configuration and data directory of PostgreSQL
  ansible.builtin.command:
    argv: [runuser, --user=postgres, --group=postgres, --supp-group=adm, --supp-group=ssl-cert, --, /bin/bash, -c, "{{ __postgresql_create }}"]
    chdir: /
  vars:
    __postgresql_create: |
      set -euo pipefail
      config={{ resilience_host.postgresql.config | quote }} data={{ resilience_host.postgresql.data | quote }} mark={{ __postgresql_half_made | quote }}
      create=(pg_createcluster {{ resilience_host.postgresql.version }} {{ resilience_postgresql_cluster_name | quote }} --datadir "$data"
        --port {{ resilience_postgresql_port }} --pgoption add_include_dir=conf.d --start-conf manual)
      initdb=(--data-checksums --auth-local=peer --auth-host=scram-sha-256)
      refuse() {
        echo "$1. Next: $2. Nothing was deleted." >&2
        exit 1
      }
      empty() {
        [ ! -e "$data" ] || find "$data/" -mindepth 1 -delete
      }
      if [ -e "$mark" ]; then
        [ ! -e "$data/postmaster.opts" ] ||
          refuse "An interrupted run created $data, and a server has run on it since" "move $data away, and run this playbook again"
        grep -qx data "$mark" || rm -rf "$config"
        empty
      fi
      if [ -e "$data/global/pg_control" ]; then
        # Existing data need only the configuration.
        "${create[@]}"
      else
        # The root of a file system has this directory, but initdb requires an empty one.
        [ ! -d "$data/lost+found" ] || rmdir "$data/lost+found"
        [ -z "$(ls -A "$data/" 2>/dev/null)" ] ||
          refuse "$data holds files that are no whole cluster" "move these files away, and run this playbook again"
        if [ ! -e "$config" ]; then
          echo all >"$mark"
          sync
          "${create[@]}" --locale {{ postgresql_locale | quote }} --encoding UTF8 -- "${initdb[@]}"
          {{ '' if __postgresql_begins | bool else 'empty' }}
        elif {{ __postgresql_begins | bool | string | lower }}; then
          echo data >"$mark"
          sync
          {{ resilience_host.postgresql.bin }}/initdb --pgdata "$data" \
            --locale {{ postgresql_locale | quote }} --encoding UTF8 "${initdb[@]}"
          # Debian's configuration directory already has these files.
          rm "$data"/{postgresql,pg_hba,pg_ident}.conf
        fi
      fi
      echo auto >"$config/start.conf"
      sync
      rm -f "$mark"
  when: __postgresql_to_make | bool
  changed_when: true

- name: configure | Prepare the member of an adopted cluster for the collection's files
  ansible.builtin.include_tasks:
    file: adopted_files.yml
    apply:
      tags: [postgresql_configure]
  when: __postgresql_adopted | default({}) | length > 0

# A member with data serves clients, so a temporary server tries the files first. A new member has nothing to lose.
- name: configure | Write conf.d/resilience.conf and pg_hba.conf after a temporary PostgreSQL has tried them
  fraiseql.resilience.files:
    files:
      - {dest: /usr/local/lib/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/try_postgresql.py, copy: try_postgresql.py, mode: "0755"}
      - dest: "{{ resilience_host.postgresql.config }}/conf.d/resilience.conf"
        template: resilience.conf.j2
        owner: postgres
        group: postgres
        validate: "{{ __postgresql_try | replace('NAME', 'conf.d/resilience.conf') if 'data' in __postgresql_there.stdout_lines else none }}"
      - dest: "{{ resilience_host.postgresql.config }}/pg_hba.conf"
        template: pg_hba.conf.j2
        owner: postgres
        group: postgres
        mode: "0640"
        validate: "{{ __postgresql_try | replace('NAME', 'pg_hba.conf') if 'data' in __postgresql_there.stdout_lines else none }}"
  notify: Reload PostgreSQL

# Add a block instead of replacing the file, because the site may have maps of its own. PostgreSQL 15 has no include in pg_ident.conf.
- name: configure | Map Linux users to the collection's PostgreSQL roles in pg_ident.conf
  fraiseql.resilience.owned_files:
    files:
      - {dest: "{{ resilience_host.postgresql.config }}/pg_ident.conf", state: block, content: "{{ __postgresql_maps | b64encode }}"}
  vars:
    __postgresql_maps: |
      {% for user in ['postgres', resilience_host.settings.health_user] | unique %}
      resilience {{ user }} resilience_health
      resilience {{ user }} resilience_reader
      {% endfor %}
      {% for line in (__postgresql_adopted | default({})).ident | default([]) %}
      {{ line }}
      {% endfor %}
  notify: Reload PostgreSQL
  when: not (ansible_check_mode and __postgresql_to_make | bool)

- name: configure | Install the check that runs before PostgreSQL starts
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: /var/lib/fraiseql-resilience, directory: true, owner: postgres, group: postgres, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: "{{ __postgresql_guard | dirname }}", directory: true, mode: "0755"}
      - {dest: /etc/fraiseql-resilience/member.json, template: member.json.j2}
      - {dest: /usr/local/lib/fraiseql-resilience/guard_start.py, program: guard_start.py, mode: "0755"}
      - {dest: "{{ __postgresql_guard }}", template: guard.conf.j2}
  register: __postgresql_placed
