---
- name: Restart the pgBackRest server
  ansible.builtin.systemd_service:
    name: pgbackrest.service
    state: restarted
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode

# The server loads its certificate, authority and permissions again. Running commands continue.
- name: Reload the pgBackRest server
  ansible.builtin.systemd_service:
    name: pgbackrest.service
    state: reloaded
  when: not ansible_check_mode

- name: Restart pg_receivewal
  ansible.builtin.systemd_service:
    name: resilience-receivewal.service
    state: restarted
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode
