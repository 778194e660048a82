---
# End the queue for a lock: cancel schema changes that wait and block other sessions. Then end sessions that still block others and are
# idle in a transaction. Their uncommitted changes are rolled back.
#
#   ansible-playbook fraiseql.resilience.runbooks.lock_queue.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.lock_queue.respond -e resilience_cluster=orders -e resilience_confirm=orders
#   … -e resilience_blocker_idle_seconds=5            end blocking sessions that are idle in a transaction for this time
#   … -e resilience_blocker_transaction_seconds=3600  end other blocking sessions if their transaction is this old
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: lock_queue

- name: Cancel schema changes and end sessions that block others
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    idle_seconds: "{{ resilience_blocker_idle_seconds | default(5) | int }}"
    transaction_seconds: "{{ resilience_blocker_transaction_seconds | default(3600) | int }}"
    # The lock modes that block writes, or reads, while their statement waits.
    changing: [ShareLock, ShareRowExclusiveLock, ExclusiveLock, AccessExclusiveLock]
    changes: >-
      {{ queue.sessions | selectattr('wants_lock_of', '==', 'relation') | selectattr('wants', 'in', changing) | map(attribute='pid')
         | intersect(queue.sessions | map(attribute='waits_for') | flatten) }}
    roots: "{{ queue.sessions | selectattr('waits_for', '==', []) }}"
    # Finds waiting sessions. Both statements use the same condition.
    behind: SELECT unnest(pg_blocking_pids(behind.pid)) FROM pg_stat_activity AS behind WHERE behind.wait_event_type = 'Lock'
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: List sessions that wait for locks
      ansible.builtin.include_tasks: tasks/look.yml
      vars:
        member: "{{ cluster.primary }}"

    - name: Add the lock queue to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: lock_queue.json
        content: "{{ queue }}"

    - name: Show the plan to end the lock queue
      ansible.builtin.debug:
        msg: >-
          {{ queue.waiting }} sessions on {{ cluster.primary }} wait for a lock, the longest for {{ queue.longest_seconds }} s. Schema changes
          that would be cancelled: {{ changes | join(', ') | default('none', true) }}. Sessions that would end if a session still waits for
          them and they are idle in their transaction for {{ idle_seconds }} s or it is {{ transaction_seconds }} s old:
          {{ roots | map(attribute='pid') | join(', ') | default('none', true) }}
      when: ansible_check_mode

    # Cancel the waiting schema changes before the sessions that they wait for. Often only the schema changes block the others.
    - name: Cancel schema changes that block other sessions
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ cluster.primary }}"
        # Choose the sessions before ending any. PostgreSQL may call a function in a condition for any row.
        statement: |
          WITH chosen AS MATERIALIZED (
            SELECT pid FROM pg_stat_activity
             WHERE backend_type = 'client backend'
               AND pid IN (SELECT pid FROM pg_locks WHERE NOT granted AND locktype = 'relation'
                            AND mode IN ('{{ changing | join("', '") }}'))
               AND pid IN ({{ behind }})
          )
          SELECT coalesce(json_agg(pid) FILTER (WHERE pg_cancel_backend(pid)), '[]') FROM chosen
      when: queue.waiting > 0 and not ansible_check_mode

    # If a commit that waits for a standby is ended, it is committed, but only on the primary.
    - name: End sessions that still block other sessions
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ cluster.primary }}"
        statement: |
          WITH chosen AS MATERIALIZED (
            SELECT pid FROM pg_stat_activity
             WHERE backend_type = 'client backend'
               AND wait_event_type IS DISTINCT FROM 'Lock' AND wait_event IS DISTINCT FROM 'SyncRep'
               AND (state LIKE 'idle in transaction%' AND state_change < clock_timestamp() - interval '{{ idle_seconds }} s'
                    OR xact_start < clock_timestamp() - interval '{{ transaction_seconds }} s')
               AND pid IN ({{ behind }})
          )
          SELECT coalesce(json_agg(pid) FILTER (WHERE pg_terminate_backend(pid)), '[]') FROM chosen
      when: queue.waiting > 0 and not ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: lock_queue
