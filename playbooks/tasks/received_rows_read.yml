---
# Included on the observer after a rejoin. Needs: returning, history_unasked. Registers: only_received.
#
# A member that has its data keeps these rows itself. Where its disks are lost, only pg_receivewal's WAL proves them.
- name: received_rows_read | Save rows that exist only in the WAL of pg_receivewal
  when:
    - built | length > 0
    - groups['resilience_repositories_' ~ resilience_cluster] | default([]) | difference(history_unasked) | length > 0
  vars:
    built: "{{ returning | map('extract', hostvars) | selectattr('back.method', 'defined') | selectattr('back.method', '==', 'build') }}"
  block:
    - name: received_rows_read | Replay the WAL of pg_receivewal to find rows that only it has
      fraiseql.resilience.received_wal:
        state: read
      # Ansible evaluates this host even if it skips the task.
      delegate_to: "{{ groups['resilience_repositories_' ~ resilience_cluster] | default([inventory_hostname]) | first }}"
      register: only_received
  rescue:
    # The WAL is kept, and the module can be run again.
    - name: received_rows_read | Report why rows in the WAL of pg_receivewal cannot be read
      ansible.builtin.debug:
        var: only_received.msg
