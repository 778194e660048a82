---
# Restarts the member __postgresql_restarted, and waits until all standbys stream again. All members of the play run these tasks.
# Otherwise, PostgreSQL writes all changed pages while it accepts no client.
- name: restart_member | Take a checkpoint on the member, so that it stops quickly
  ansible.builtin.command:
    argv: "{{ __postgresql_ask[:4] + [postgresql_start_timeout_seconds | string] + __postgresql_ask[5:] + ['--command=CHECKPOINT'] }}"
    chdir: /
  register: __postgresql_checkpoint
  changed_when: false
  # 124: the checkpoint takes longer, and the restart completes it.
  failed_when: __postgresql_checkpoint.rc not in [0, 124]
  when: inventory_hostname == __postgresql_restarted

- name: restart_member | Restart PostgreSQL on the member through Patroni
  fraiseql.resilience.patroni:
    state: restarted
  when: inventory_hostname == __postgresql_restarted and resilience_ha_engine == 'patroni'

- name: restart_member | Restart PostgreSQL on the member
  fraiseql.resilience.units:
    names: ["{{ resilience_host.postgresql.unit }}"]
    state: restarted
  when: inventory_hostname == __postgresql_restarted and resilience_ha_engine != 'patroni'

- name: restart_member | Read the primary's WAL position
  ansible.builtin.command:
    argv: "{{ __postgresql_ask + ['--command=SELECT pg_current_wal_insert_lsn()'] }}"
    chdir: /
  register: __postgresql_written
  until: __postgresql_written.rc == 0
  retries: "{{ postgresql_start_timeout_seconds }}"
  delay: 1
  changed_when: false
  when: inventory_hostname == __postgresql_primary

# A standby whose settings are too low pauses replay until its own restart, and does not connect again meanwhile. So it is not awaited.
- name: restart_member | Wait until every standby streams again
  ansible.builtin.command:
    argv: "{{ __postgresql_ask + ['--command=' ~ __postgresql_follows] }}"
    chdir: /
  vars:
    __postgresql_target: >-
      {{ (hostvars[__postgresql_primary | default(inventory_hostname, true)].__postgresql_written | default({})).stdout
         | default('0/0', true) | trim }}
    __postgresql_follows: >-
      SELECT EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')
      AND pg_last_wal_replay_lsn() >= '{{ __postgresql_target }}'::pg_lsn
      OR pg_is_wal_replay_paused() AND {{ inventory_hostname != __postgresql_restarted }}
  register: __postgresql_streams
  until: __postgresql_streams.rc == 0 and __postgresql_streams.stdout | trim == 't'
  retries: "{{ postgresql_follow_timeout_seconds }}"
  delay: 1
  changed_when: false
  when: inventory_hostname in __postgresql_waiting | rejectattr('primary') | map(attribute='name')
