---
# Included on the observer before the data are restored. Needs: restore, window, repository, repository_host.
# Registers: received, delivered.
- name: restore | restore_received_wal | Let recovery replay WAL that only pg_receivewal has
  when: restore.type == 'default' and repository_host in ['ready', 'new']
  block:
    - name: restore | restore_received_wal | Fetch missing WAL for the restored member from pg_receivewal
      ansible.builtin.include_tasks: ../failover/copy_received_wal.yml
      vars:
        plan:
          candidate: "{{ restore.member }}"
          timeline: "{{ window.target.timeline }}"
          candidate_lsn: "{{ window.target.end_lsn }}"

    # Deliver the WAL before pg_receivewal removes it. A run after a killed one then finds the WAL here, with the LSN that recovery must
    # reach.
    - name: restore | restore_received_wal | Copy the WAL of pg_receivewal to the restored member
      fraiseql.resilience.received_wal:
        state: delivered
        packed: "{{ received.packed | default('') }}"
        require_lsn: "{{ received.require_lsn | default(omit) }}"
        timeline: "{{ window.target.timeline }}"
      delegate_to: "{{ restore.member }}"
      register: delivered
      no_log: true

- name: restore | restore_received_wal | Start pg_receivewal with a new directory, and keep its old WAL
  fraiseql.resilience.received_wal:
    state: set_aside
  delegate_to: "{{ repository }}"
  when: repository_host in ['ready', 'new']
