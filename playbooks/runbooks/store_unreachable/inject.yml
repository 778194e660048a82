---
# Stop the object store of the second repository. It starts again by itself after a while, as if its operator had repaired it.
- name: "Inject the fault: stop the object store of repository 2"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Stop the object store of repository 2
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: store_unreachable
        host: "{{ groups.stores | select('in', groups[resilience_cluster]) | first }}"
        detail: "the object store on {{ host }} is stopped"
        made: systemctl stop minio.service
        undone: systemctl start minio.service
        # On a slow machine, it takes half a minute until the runbook looks at the store.
        lab_fault_seconds: 60

    # This is not part of the fault. It writes WAL, so that archiving fails at once and not only after a minute.
    - name: Write WAL that the primary must archive
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ cluster.primary }}"
      loop:
        - SELECT pg_logical_emit_message(true, 'resilience', '')
        - SELECT pg_switch_wal()
      loop_control:
        loop_var: statement
