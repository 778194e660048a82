---
# Change a row, and leave the transaction open. A schema change waits for this lock, and all other sessions wait behind it.
- name: "Inject the fault: make sessions on the primary queue behind a lock"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Open a session that blocks other sessions with a lock
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: lock_queue
        host: "{{ cluster.primary }}"
        detail: "{{ cluster.primary }}: an idle transaction has changed a row, and other sessions wait for its table"
        schema: lab_lock_queue
        unit: lab-fault-lock_queue-sessions
        database: "{{ resilience_layout.hosts[host].settings.resilience_probe_database }}"
        server_port: "{{ resilience_layout.hosts[host].settings.resilience_postgresql_port }}"
        program: |
          import psycopg, threading, time

          def session(seconds, *statements):
              time.sleep(seconds)
              connection = psycopg.connect(host="/var/run/postgresql", port={{ server_port }}, dbname="{{ database }}",
                                           application_name="lab-fault", autocommit=True)
              for statement in statements:
                  connection.execute(statement)
              time.sleep(3600)

          change = "UPDATE {{ schema }}.orders SET number = number + 1 WHERE id = 1"
          sessions = [(0, "BEGIN", change), (0.3, change), (0.6, "ALTER TABLE {{ schema }}.orders ADD COLUMN note text")]
          sessions += [(0.9, "SELECT count(*) FROM {{ schema }}.orders")] * 6
          for one in sessions:
              threading.Thread(target=session, args=one).start()
        made: |
          {{ psql }} --dbname={{ database }} --command='CREATE SCHEMA {{ schema }}' \
            --command='CREATE TABLE {{ schema }}.orders (id int PRIMARY KEY, number int)' \
            --command='INSERT INTO {{ schema }}.orders VALUES (1, 1)'
          systemd-run --quiet --collect --unit={{ unit }} --uid=postgres --working-directory=/ /usr/bin/python3 -c {{ program | quote }}
          for _ in $(seq 40); do
            waiting=$({{ psql }} --command="SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'")
            [ "$waiting" -lt 8 ] || exit 0
            sleep 0.2
          done
          echo "$waiting sessions on $(hostname) wait for a lock, not 8" >&2
          exit 1
        undone: |
          ! systemctl is-active --quiet {{ unit }}.service || systemctl stop {{ unit }}.service
          {{ psql }} --dbname={{ database }} \
            --command="SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'lab-fault'" \
            --command="SET lock_timeout TO '10s'; DROP SCHEMA IF EXISTS {{ schema }} CASCADE" >/dev/null
