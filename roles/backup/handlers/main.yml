---
- name: Restart the backup timers
  ansible.builtin.systemd_service:
    name: "resilience-backup@{{ item }}.timer"
    state: restarted
    enabled: true
    daemon_reload: true
  loop: "{{ __backup_timers | list }}"
  when: not ansible_check_mode

- name: Restart the backup metrics timer
  ansible.builtin.systemd_service:
    name: resilience-backup-metrics.timer
    state: restarted
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode
