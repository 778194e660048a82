---
- name: Reload systemd for the verification of backups
  ansible.builtin.systemd_service:
    daemon_reload: true

- name: Restart the timers of the backup verification
  fraiseql.resilience.units:
    names: "{{ __verification_timers }}"
    state: restarted
  when: not ansible_check_mode
