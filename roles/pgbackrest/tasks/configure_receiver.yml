---
- name: configure_receiver | Write the password file of pg_receivewal
  fraiseql.resilience.files:
    files:
      - dest: "/etc/fraiseql-resilience/replication{{ resilience_host.turn }}.pgpass"
        content: "{{ __resilience_replication_pgpass }}\n"
        owner: "{{ pgbackrest_user }}"
        group: "{{ pgbackrest_user }}"
        mode: "0600"
  no_log: "{{ resilience_secure_logging | bool }}"
  notify: Restart pg_receivewal

- name: configure_receiver | Write the program and unit of pg_receivewal
  fraiseql.resilience.files:
    files:
      - {dest: "{{ __pgbackrest_library }}/receive_wal.py", program: receive_wal.py, mode: "0755"}
      - {dest: /etc/systemd/system/resilience-receivewal.service, template: resilience-receivewal.service.j2}
  notify: Restart pg_receivewal
