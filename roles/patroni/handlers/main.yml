---
- name: Reload systemd's units for Patroni
  ansible.builtin.systemd_service:
    daemon_reload: true

# Patroni also reloads PostgreSQL.
- name: Reload Patroni
  ansible.builtin.systemd_service:
    name: "{{ resilience_patroni_unit }}"
    state: reloaded
  when: "'active' in __patroni_there.stdout_lines and not ansible_check_mode"
