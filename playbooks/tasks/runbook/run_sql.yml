---
# Included on the observer. Runs one SQL statement on a member as superuser, in the database postgres, which no application owns. Needs:
# member, statement. May have: reads, if the statement changes nothing. Then it also runs in check mode, and is retried. Registers:
# member_sql. The statement finds no functions in the schema public: in a cluster that began with PostgreSQL 14 or older, every role can
# create some there. In a quoted name, a backslash is never an escape.
# May also have: routine, if PostgreSQL soon does the same by itself. Then the statement is not a change.
- name: runbook | run_sql | Run an SQL statement on the member
  ansible.builtin.command:
    argv:
      - runuser
      - --user=postgres
      - --
      - timeout
      - "30"
      - psql
      - --dbname=dbname=postgres options='-csearch_path=pg_catalog -cstandard_conforming_strings=on'
      - -XAtq
      - --set=ON_ERROR_STOP=1
      - "--port={{ resilience_layout.hosts[member].settings.resilience_postgresql_port }}"
      - "--command={{ statement }}"
    chdir: /
    # The statement may contain names from the database, such as a role $HOME.
    expand_argument_vars: false
  delegate_to: "{{ member }}"
  become: true
  register: member_sql
  # The connection slots for superusers may all be in use for a moment.
  until: member_sql is not failed or not reads | default(false)
  retries: 3
  delay: 1
  changed_when: not reads | default(false) and not routine | default(false)
  check_mode: "{{ ansible_check_mode and not reads | default(false) }}"
