---
# Open sessions and close none, until the primary has no free connection slot.
- name: "Inject the fault: open sessions until no connection slot is free"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Take all connection slots to inject the fault
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: connections_exhausted
        host: "{{ cluster.primary }}"
        detail: "{{ cluster.primary }}: idle sessions of an application use all connection slots"
        leaker: lab_leaker
        unit: lab-fault-connections_exhausted-application
        server_port: "{{ resilience_layout.hosts[host].settings.resilience_postgresql_port }}"
        # Retry a refused connection, as applications do.
        program: |
          import psycopg, time
          held = []
          while True:
              try:
                  held.append(psycopg.connect(host="/var/run/postgresql", port={{ server_port }}, dbname="postgres", user="{{ leaker }}",
                                              application_name="lab-fault"))
              except psycopg.OperationalError:
                  time.sleep(1)
        made: |
          password=$(cat /proc/sys/kernel/random/uuid)
          {{ psql }} --command="CREATE ROLE {{ leaker }} LOGIN PASSWORD '$password'"
          systemd-run --quiet --collect --unit={{ unit }} --uid=postgres --working-directory=/ --setenv=PGPASSWORD="$password" \
            /usr/bin/python3 -c {{ program | quote }}
          for _ in $(seq 40); do
            taken=$({{ psql }} --command="SELECT count(*) >= current_setting('max_connections')::int
              - current_setting('superuser_reserved_connections')::int FROM pg_stat_activity WHERE backend_type = 'client backend'") || taken=
            [ "$taken" != t ] || exit 0
            sleep 0.2
          done
          echo "the slots of $(hostname) are not all taken in time" >&2
          exit 1
        undone: |
          ! systemctl is-active --quiet {{ unit }}.service || systemctl stop {{ unit }}.service
          {{ psql }} --command="SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{{ leaker }}'" \
            --command='DROP ROLE IF EXISTS {{ leaker }}' >/dev/null
