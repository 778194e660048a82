---
- name: run | Restart pgBackRest and pg_receivewal if their settings changed
  ansible.builtin.meta: flush_handlers

- name: run | Start and enable the pgBackRest server and pg_receivewal
  fraiseql.resilience.units:
    names: "{{ ['pgbackrest.service'] + (['resilience-receivewal.service'] if __pgbackrest_receives | bool else []) }}"
  when: __pgbackrest_serves | bool

# Debian's package enables it.
- name: run | Stop the pgBackRest server if the cluster has no repository host
  ansible.builtin.systemd_service:
    name: pgbackrest.service
    state: stopped
    enabled: false
    daemon_reload: true
  when: not __pgbackrest_serves | bool and not (ansible_check_mode and __resilience_apt | default({}) is changed)
