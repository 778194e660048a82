---
# PostgreSQL 18 refuses to stream from a slot that has lost its WAL, so such a slot is created again.
- name: slots | Create replication slots for other members and pg_receivewal
  ansible.builtin.command:
    argv: "{{ __replication_ask + ['--command=' ~ __replication_drop_lost, '--command=' ~ __replication_statement] }}"
    chdir: /
  vars:
    __replication_drop_lost: >-
      SELECT count(pg_drop_replication_slot(slot_name)) FROM pg_replication_slots
      WHERE wal_status = 'lost' AND NOT active AND slot_name = ANY ('{ {{- __replication_slots | join(',') -}} }')
    __replication_statement: >-
      SELECT count(pg_create_physical_replication_slot(name))
      FROM unnest('{ {{- __replication_slots | join(',') -}} }'::text[]) AS wanted (name)
      WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = wanted.name)
  register: __replication_slots_made
  # Patroni or pg_receivewal may create the same slot at the same moment.
  retries: 3
  delay: 1
  changed_when: __replication_slots_made.stdout_lines | default([]) | reject('==', '0') | list | length > 0
