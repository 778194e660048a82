---
- name: configure_expiry | Write the timer that deletes old backups of earlier keys
  fraiseql.resilience.files:
    files:
      - {dest: /etc/systemd/system/resilience-expire-earlier.service, template: resilience-expire-earlier.service.j2}
      - {dest: /etc/systemd/system/resilience-expire-earlier.timer, template: resilience-expire-earlier.timer.j2}
  when: __pgbackrest_expiring | length > 0

- name: configure_expiry | Start the timer that deletes old backups of earlier keys
  ansible.builtin.systemd_service:
    name: resilience-expire-earlier.timer
    enabled: true
    state: started
    daemon_reload: true
  when: __pgbackrest_expiring | length > 0 and not (ansible_check_mode or __resilience_planning | default(false))

- name: configure_expiry | Stop the timer that deletes old backups of earlier keys
  ansible.builtin.shell:
    cmd: |
      test -e /etc/systemd/system/resilience-expire-earlier.timer || exit 0
      systemctl disable --now resilience-expire-earlier.timer
      echo stopped
  register: __pgbackrest_expiry
  changed_when: "'stopped' in __pgbackrest_expiry.stdout"
  when: __pgbackrest_expiring | length == 0

# The timer comes last, because the task before this one looks for it.
- name: configure_expiry | Remove the timer that deletes old backups of earlier keys
  fraiseql.resilience.owned_files:
    files:
      - {dest: /etc/systemd/system/resilience-expire-earlier.service, state: absent}
      - {dest: /etc/systemd/system/resilience-expire-earlier.timer, state: absent}
  when: "'stopped' in __pgbackrest_expiry.stdout | default('')"
