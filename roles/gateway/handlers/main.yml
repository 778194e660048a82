---
- name: Reload systemd for the gateway
  ansible.builtin.systemd_service:
    daemon_reload: true

# HAProxy comes first, so that PgBouncer reconnects through the new HAProxy process.
- name: Restart HAProxy
  fraiseql.resilience.units:
    names: [haproxy.service]
    state: restarted
  when: not ansible_check_mode

- name: Reload HAProxy
  fraiseql.resilience.units:
    names: [haproxy.service]
    state: reloaded
  notify: Reconnect PgBouncer through HAProxy
  when: not ansible_check_mode

- name: Restart PgBouncer
  fraiseql.resilience.units:
    names: [pgbouncer.service]
    state: restarted
  when: not ansible_check_mode

- name: Reload PgBouncer
  fraiseql.resilience.units:
    names: [pgbouncer.service]
    state: reloaded
  when: not ansible_check_mode

- name: Reconnect PgBouncer through HAProxy
  ansible.builtin.command:
    argv: [/usr/local/lib/fraiseql-resilience/hold_clients.py, --reconnect]
  changed_when: true
  when: not ansible_check_mode

- name: Reload keepalived
  fraiseql.resilience.units:
    names: [keepalived.service]
    state: reloaded
  when: not ansible_check_mode
