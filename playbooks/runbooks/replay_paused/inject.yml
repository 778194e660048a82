---
# Pause replay on a standby, as a person may do to read old rows, and then forget.
- name: "Inject the fault: pause replay on a standby"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Pause replay on a standby
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: replay_paused
        host: "{{ standby }}"
        detail: "{{ standby }} receives WAL but does not replay it"
        made: "{{ psql }} --command='SELECT pg_wal_replay_pause()'"
        # The standby may have been promoted meanwhile. A primary replays nothing.
        undone: "{{ psql }} --command='SELECT CASE WHEN pg_is_in_recovery() THEN pg_wal_replay_resume() END'"
        standby: "{{ cluster.members | map(attribute='name') | reject('==', cluster.primary) | last }}"
