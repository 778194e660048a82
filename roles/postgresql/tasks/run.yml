---
# The systemd of Debian 12 does not notice a new directory of drop-ins.
- name: run | Load the start guard
  ansible.builtin.systemd_service:
    daemon_reload: true
  when: __postgresql_has_data | bool and __postgresql_guard in __postgresql_placed.changed_files

- name: run | Reload PostgreSQL if its configuration changed
  ansible.builtin.meta: flush_handlers

- name: run | Start and enable PostgreSQL on a member that has data
  fraiseql.resilience.units:
    names: ["{{ __postgresql_unit }}"]
  when: __postgresql_has_data | bool

- name: run | Read whether the member is the primary or a standby
  fraiseql.resilience.shell_info:
    argv: "{{ __postgresql_ask + ['--command=' ~ __postgresql_question] }}"
  register: __postgresql_answer
  until: __postgresql_answer.rc == 0
  retries: "{{ postgresql_start_timeout_seconds }}"
  delay: 1
  when: __postgresql_has_data | bool

- name: run | Check that data checksums are on
  fraiseql.resilience.require:
    that: (__postgresql_answer.stdout | from_json).checksums == 'on'
    message: Data checksums are off on {{ inventory_hostname }}, so damaged data would not be noticed
    next_step: >-
      stop PostgreSQL on {{ inventory_hostname }}, run {{ resilience_host.postgresql.bin }}/pg_checksums --enable
      --pgdata={{ resilience_host.postgresql.data }} there as user postgres, then run this command again
    next_variables: {}
    changed: true
  # Switching them on needs a long outage. The health agent of an adopted member warns instead.
  when: __postgresql_has_data | bool and not __postgresql_adopted | default({})

- name: run | Check that at most one member is primary
  fraiseql.resilience.require:
    that: __postgresql_primaries | length <= 1
    message: "{{ resilience_cluster }} must have only one primary, but these members are primary: {{ __postgresql_primaries | join(', ') }}"
    next_step: >-
      find out to which of them the clients write, and keep that one. On the other member, stop PostgreSQL and move its data directory
      {{ resilience_host.postgresql.data }} away. Then run this command again: it makes this other member a standby
    next_variables: {}
    changed: true
  when: __postgresql_has_data | bool

- name: run | Create the collection's PostgreSQL roles on the primary
  ansible.builtin.include_tasks: accounts.yml
  when:
    - __postgresql_has_data | bool
    - (__postgresql_answer.stdout | from_json).role == 'primary'
    - not ansible_check_mode or 'member' in __postgresql_there.stdout_lines

- name: run | Restart members, or show which wait for a restart
  ansible.builtin.include_tasks: restarts.yml
  when: __postgresql_restarts_here | bool
