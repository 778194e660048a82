---
- name: Reload PostgreSQL's replication settings
  ansible.builtin.systemd_service:
    name: "{{ __replication_unit }}"
    state: reloaded
  when: "'data' in __replication_there.stdout_lines and not ansible_check_mode"
