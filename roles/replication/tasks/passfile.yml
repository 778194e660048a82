---
- name: passfile | Write the password file that the standby uses for replication
  fraiseql.resilience.files:
    files:
      - dest: "/etc/fraiseql-resilience/replication{{ resilience_host.turn }}.pgpass"
        content: "{{ __resilience_replication_pgpass }}\n"
        owner: postgres
        group: postgres
        mode: "0600"
  no_log: "{{ resilience_secure_logging | bool }}"
