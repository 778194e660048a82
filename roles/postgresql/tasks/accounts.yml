---
- name: accounts | Create the PostgreSQL roles and databases of applications
  fraiseql.resilience.postgresql_accounts:
    roles: "{{ __postgresql_application_accounts }}"
  no_log: "{{ resilience_secure_logging | bool }}"
  when: postgresql_application_roles | length > 0

- name: accounts | Create the collection's roles in PostgreSQL
  fraiseql.resilience.postgresql_accounts:
    roles: "{{ __postgresql_accounts + __postgresql_turns.present }}"
    gateway:
      group: resilience_clients
      lookup: resilience_lookup
      members: "{{ __postgresql_gateway_clients }}"
  vars:
    # From the second generation of passwords on, programs log in as other roles. Until no program uses the earlier password, it stays.
    __postgresql_own_login: "{{ 'unchanged' if resilience_host.turn else 'allowed' }}"
    __postgresql_accounts:
      - name: "{{ resilience_replication_user }}"
        password: "{{ resilience_replication_password }}"
        login: "{{ __postgresql_own_login }}"
        replication: true
        # For pg_rewind, which requests a checkpoint and reads files of the primary. A role with REPLICATION can copy these files anyway.
        member_of: [pg_checkpoint]
        execute:
          postgres:
            - pg_ls_dir(text, boolean, boolean)
            - pg_stat_file(text, boolean)
            - pg_read_binary_file(text)
            - pg_read_binary_file(text, bigint, bigint, boolean)
      - name: "{{ resilience_monitor_user }}"
        password: "{{ resilience_monitor_password }}"
        login: "{{ __postgresql_own_login }}"
        member_of: [pg_monitor]
      # The health agent's role. It has no password: only local users that the map "resilience" in pg_ident.conf names can log in as it.
      - name: resilience_health
        member_of: [pg_monitor]
        execute:
          postgres:
            # For the checks "configuration" (errors in files that are not loaded yet) and "storage" (reads some blocks of each
            # tablespace).
            - pg_hba_file_rules()
            - pg_ident_file_mappings()
            - pg_show_all_file_settings()
            - pg_ls_dir(text)
            - pg_ls_dir(text, boolean, boolean)
            - pg_stat_file(text, boolean)
            - pg_read_binary_file(text, bigint, bigint, boolean)
      - name: "{{ resilience_probe_user }}"
        password: "{{ resilience_probe_password }}"
        login: "{{ __postgresql_own_login }}"
        database: "{{ resilience_probe_database }}"
        execute: "{{ {resilience_probe_database: ['pg_create_restore_point(text)']} }}"
      - name: resilience_lookup
        password: "{{ __resilience_lookup_password }}"
        login: "{{ __postgresql_own_login }}"
  register: __postgresql_accounted
  no_log: "{{ resilience_secure_logging | bool }}"
