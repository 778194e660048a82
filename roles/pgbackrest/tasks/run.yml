---
- name: run | Restart pgBackRest and pg_receivewal if their settings changed
  ansible.builtin.meta: flush_handlers

- name: run | Start and enable the pgBackRest server and pg_receivewal
  fraiseql.resilience.units:
    names: "{{ ['pgbackrest.service'] + (['resilience-receivewal.service'] if __pgbackrest_receives | bool else []) }}"
