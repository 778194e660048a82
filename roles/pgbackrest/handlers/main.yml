---
- name: Create pgBackRest's directory of locks
  ansible.builtin.command:
    argv: [systemd-tmpfiles, --create, "{{ __pgbackrest_locks }}"]
  changed_when: true

- name: Restart the pgBackRest server
  fraiseql.resilience.units:
    names: [pgbackrest.service]
    state: restarted
  when: __pgbackrest_serves | bool and not ansible_check_mode

# The server loads its certificate, authority and permissions again. Running commands continue.
- name: Reload the pgBackRest server
  fraiseql.resilience.units:
    names: [pgbackrest.service]
    state: reloaded
  when: __pgbackrest_serves | bool and not ansible_check_mode

- name: Restart pg_receivewal
  fraiseql.resilience.units:
    names: [resilience-receivewal.service]
    state: restarted
  when: not ansible_check_mode
