---
# Switch archiving off with ALTER SYSTEM, as a person may do and then forget.
- name: "Inject the fault: break archiving on the primary"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Set an archive_command that fails on the primary
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: archiving_fails
        host: "{{ cluster.primary }}"
        detail: "archive_command on {{ cluster.primary }} is false"
        # The segment after this WAL switch is the first one that uses the new command.
        made: |
          {{ psql }} --command="ALTER SYSTEM SET archive_command TO 'false'" --command='SELECT pg_reload_conf()'
          sleep 0.5
          {{ psql }} --command="SELECT pg_logical_emit_message(true, 'resilience', '')" --command='SELECT pg_switch_wal()'
        undone: |
          {{ psql }} --command='ALTER SYSTEM RESET archive_command' --command='SELECT pg_reload_conf()'
