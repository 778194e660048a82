---
# Run slow reports through the gateway, one for each connection of a pool. Each report takes ten minutes.
- name: "Inject the fault: take all connections of a PgBouncer pool"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Start long statements that use all the pool's connections
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: pool_exhausted
        host: "{{ inventory_hostname }}"
        detail: "{{ size }} long statements use all connections of the clients' pool"
        gateway: "{{ resilience_layout.gateway }}"
        size: "{{ resilience_layout.hosts[gateway].settings.gateway_pool_size }}"
        unit: lab-fault-pool_exhausted-reports
        # When the client has gone, PostgreSQL ends the statement within a second.
        program: |
          import json, psycopg, threading

          with open("/etc/fraiseql-resilience/observer.json") as file:
              known = json.load(file)
          gate = known["gateway"]
          words = {"host": gate["host"], "port": gate["port"], "dbname": gate["database"], "user": known["probe_user"],
                   "passfile": known["pgpass"], "sslmode": gate["sslmode"], "sslrootcert": known["ca"],
                   "application_name": "lab-fault"}

          def report():
              with psycopg.connect(**words, prepare_threshold=None) as connection:
                  connection.execute("SET LOCAL client_connection_check_interval TO '1s'")
                  connection.execute("SELECT pg_sleep(600)")

          for number in range({{ size }}):
              threading.Thread(target=report).start()
        made: |
          systemd-run --quiet --collect --unit={{ unit }} --working-directory=/ /usr/bin/python3 -c {{ program | quote }}
          sleep 1
          systemctl is-active --quiet {{ unit }}.service
        undone: "! systemctl is-active --quiet {{ unit }}.service || systemctl stop {{ unit }}.service"
