---
- name: run | Restart backup timers whose settings changed
  ansible.builtin.meta: flush_handlers

- name: run | Start the timers of the backups and remove old timers
  fraiseql.resilience.units:
    names: "{{ __backup_timer_units + ['resilience-backup-metrics.timer'] }}"
    replaces: resilience-backup@*.timer
