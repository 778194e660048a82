---
# The second repository's object store does not answer. This playbook proves it from the primary. It shows how much WAL waits there, and
# for how long the disk has space. Then it waits until the store's operator has repaired the store, archives the waiting WAL, and checks
# that a segment reaches every repository.
#
#   ansible-playbook fraiseql.resilience.runbooks.store_unreachable.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.store_unreachable.respond -e resilience_cluster=orders -e resilience_confirm=orders
#   … -e resilience_store_wait_seconds=3600      how long to wait for the store
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: store_unreachable

- name: Archive the primary's WAL when the object store answers again
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    wait_seconds: "{{ resilience_store_wait_seconds | default(3600) | int }}"
    lasts_hours: "{{ (within.free_bytes / [waiting.bytes_per_second | float, 1] | max / 3600) | round(1) }}"
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: Test whether the object store answers the primary
      ansible.builtin.include_tasks: tasks/asked.yml

    - name: Read the primary's free disk space
      fraiseql.resilience.member_info:
      delegate_to: "{{ cluster.primary }}"
      register: within

    - name: Read how much WAL is not archived yet, and how fast it grows
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ cluster.primary }}"
        reads: true
        statement: >-
          SELECT json_build_object(
          'segments', (SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'),
          'bytes_per_second', (SELECT round(wal_bytes / greatest(1, extract(epoch FROM clock_timestamp() - stats_reset)))
          FROM pg_stat_wal))

    - name: Store in a variable how much WAL the primary has not archived yet
      ansible.builtin.set_fact:
        waiting: "{{ member_sql.stdout | from_json }}"

    - name: Add the state of the object store to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: store.json
        content: >-
          {{ {'store': store, 'free_bytes': within.free_bytes, 'waiting': waiting, 'lasts_hours': lasts_hours | float} }}

    - name: Show the state of the object store and the WAL not archived yet
      ansible.builtin.debug:
        msg: >-
          {{ store.host }}, port {{ store.port }}, {{ 'answers' if store.answers else 'does not answer' }}, seen from {{ cluster.primary }}.
          {{ waiting.segments }} segments wait there; the disk has room for {{ lasts_hours }} hours of WAL at the average rate. The store
          is waited for {{ wait_seconds }} s at most

    - name: End the runbook here in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    - name: Wait until the object store answers
      ansible.builtin.wait_for:
        host: "{{ store.host }}"
        port: "{{ store.port | int }}"
        timeout: "{{ wait_seconds | int }}"
        msg: >-
          {{ store.host }} did not answer within {{ wait_seconds }} s. WAL waits on {{ cluster.primary }}. Next: call
          the operator of the object store again, watch the disk space, and run this command again
      delegate_to: "{{ cluster.primary }}"

    # The store may accept connections before it can serve objects.
    - name: Wait until a WAL segment reaches every repository
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_layout.stanza }}"
        state: checked
      delegate_to: "{{ cluster.primary }}"
      register: archived
      until: archived is succeeded
      retries: 5
      delay: 2

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: store_unreachable
