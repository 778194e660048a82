---
# Break a file of the role postgresql and postgresql.auto.conf. The server continues, but would not start again.
- name: "Inject the fault: break the primary's configuration"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Write invalid settings to the primary's configuration
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: configuration_broken
        host: "{{ cluster.primary }}"
        detail: "{{ cluster.primary }} has two wrong settings, and would not start again"
        files: |
          own=$(dirname "$({{ psql }} --command='SHOW config_file')")/conf.d/resilience.conf
          auto=$({{ psql }} --command='SHOW data_directory')/postgresql.auto.conf
        made: |
          {{ files }}
          echo "work_mem = plenty # lab-fault" >>"$own"
          echo "max_connections = many # lab-fault" >>"$auto"
          {{ psql }} --command='SELECT pg_reload_conf()' >/dev/null
        undone: |
          {{ files }}
          sed --in-place '/# lab-fault$/d' "$own" "$auto"
          {{ psql }} --command='SELECT pg_reload_conf()' >/dev/null
