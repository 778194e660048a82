---
# Included on all hosts at once. Needs: turn, is_gateway, is_member. Sets: passwords_used, the earlier login roles that clients still use.
#
# PgBouncer keeps idle connections of the earlier roles, so it closes them first.
- name: rotate_passwords | find_old_logins | Close idle connections of the gateway to PostgreSQL
  ansible.builtin.command:
    argv: [/usr/local/lib/fraiseql-resilience/hold_clients.py, --reconnect]
  changed_when: false
  when: is_gateway

# After this time, the passwords that are still in use stay valid. The time must end the waits, because a task fails after its last retry.
- name: rotate_passwords | find_old_logins | Store in a variable until when clients may change their login
  ansible.builtin.set_fact:
    passwords_awaited: "{{ now().timestamp() + resilience_password_wait_seconds | default(60) | int }}"

- name: rotate_passwords | find_old_logins | Wait until no client of the gateway uses an earlier password
  ansible.builtin.command:
    argv: [/usr/local/lib/fraiseql-resilience/hold_clients.py, --look]
  register: gateway_seen
  until: >-
    now().timestamp() >= passwords_awaited | float
    or gateway_seen.rc == 0 and (gateway_seen.stdout | from_json).users | intersect(turn.earlier) | length == 0
  retries: &retries "{{ resilience_password_wait_seconds | default(60) | int + 1 }}"
  delay: 2
  changed_when: false
  when: is_gateway

- name: rotate_passwords | find_old_logins | Wait until no session of the member uses an earlier password
  ansible.builtin.command:
    argv:
      - runuser
      - --user=postgres
      - --
      - psql
      - --dbname=dbname=postgres options=-csearch_path=pg_catalog
      - -XAtq
      - --set=ON_ERROR_STOP=1
      - "--port={{ resilience_host.settings.resilience_postgresql_port }}"
      - --command=SELECT DISTINCT usename FROM pg_stat_activity WHERE usename IS NOT NULL
    chdir: /
  register: member_seen
  until: >-
    now().timestamp() >= passwords_awaited | float
    or member_seen.rc == 0 and member_seen.stdout_lines | intersect(turn.earlier) | length == 0
  retries: *retries
  delay: 2
  changed_when: false
  when: is_member

- name: rotate_passwords | find_old_logins | Store in a variable which earlier login roles are in use
  ansible.builtin.set_fact:
    passwords_used: >-
      {{ ((gateway_seen.stdout | from_json).users if is_gateway else []) | union(member_seen.stdout_lines if is_member else [])
         | intersect(turn.earlier) }}
