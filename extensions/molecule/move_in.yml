---
- name: Give the cluster the data of a site in production
  hosts: members
  gather_facts: false
  any_errors_fatal: true
  vars:
    in_use:
      resilience_ha_engine: "{{ resilience_ha_engine | default('manual') }}"
      postgresql_peer_networks: "{{ postgresql_peer_networks }}"
      postgresql_wal_level: "{{ postgresql_wal_level }}"
      postgresql_standby_delay_seconds: "{{ postgresql_standby_delay_seconds }}"
      postgresql_settings: "{{ postgresql_settings }}"
  tasks:
    # The operator of the soak passes no variables.
    - name: Keep the settings in the inventory # noqa: run-once[task]
      ansible.builtin.copy:
        content: "{{ in_use | combine(lookup('ansible.builtin.file', 'vars/timers.yml') | from_yaml) | to_json }}"
        dest: "{{ inventory_dir }}/group_vars/all/in_use.json"
        mode: "0644"
      delegate_to: localhost
      run_once: true

    - name: Create the directory of the tablespace
      ansible.builtin.file:
        path: /var/lib/postgresql/history
        state: directory
        owner: postgres
        group: postgres
        mode: "0700"

    - name: Create the databases on the primary
      ansible.builtin.command:
        cmd: runuser -u postgres -- psql -Xq --set=ON_ERROR_STOP=1
        chdir: /
        stdin: |
          SELECT pg_is_in_recovery() AS standby \gset
          \if :standby
          \quit
          \endif
          {{ lookup('ansible.builtin.file', '../../tests/soak/in_use.sql') }}
      changed_when: true

- name: Back up the databases
  ansible.builtin.import_playbook: fraiseql.resilience.backup

# A restore cannot replay the creation of the tablespace.
- name: Back up the databases into the object store
  ansible.builtin.import_playbook: fraiseql.resilience.backup
  vars:
    resilience_backup_repo: "{{ 2 if 'repositories' in groups else 1 }}"
