---
- name: Restart the backup timers
  fraiseql.resilience.units:
    names: "{{ __backup_timer_units }}"
    state: restarted
  when: not ansible_check_mode

- name: Restart the backup metrics timer
  fraiseql.resilience.units:
    names: [resilience-backup-metrics.timer]
    state: restarted
  when: not ansible_check_mode
