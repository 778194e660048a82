---
# Add a line to the primary's pg_hba.conf that rejects the application, and end its sessions.
- name: "Inject the fault: lock an application out of the primary"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Reject the application in pg_hba.conf of the primary
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: application_locked_out
        host: "{{ cluster.primary }}"
        detail: "the first line of pg_hba.conf on {{ cluster.primary }} refuses {{ application }}"
        application: >-
          {{ resilience_layout.hosts[host].logins.probe }}
        # The reload takes a moment. Until then, PostgreSQL would accept the application again.
        made: |
          file=$({{ psql }} --command='SHOW hba_file')
          sed --in-place '1i host all {{ application }} all reject # lab-fault' "$file"
          {{ psql }} --command='SELECT pg_reload_conf()' >/dev/null
          sleep 0.5
          {{ psql }} --command="SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{{ application }}'" >/dev/null
        undone: |
          file=$({{ psql }} --command='SHOW hba_file')
          sed --in-place '/# lab-fault$/d' "$file"
          {{ psql }} --command='SELECT pg_reload_conf()' >/dev/null
