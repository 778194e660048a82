---
- name: configure_repository | Write the program that verifies backups
  fraiseql.resilience.files:
    files:
      - {dest: "{{ verification_directory }}", directory: true, owner: "{{ __verification_user }}", group: "{{ __verification_user }}", mode: "0700"}
      - dest: /var/lib/fraiseql-resilience/verifications
        directory: true
        owner: "{{ __verification_user }}"
        group: "{{ __verification_user }}"
        mode: "0755"
      - dest: /var/lib/fraiseql-resilience/forecasts
        directory: true
        owner: "{{ __verification_user }}"
        group: "{{ __verification_user }}"
        mode: "0755"
      - {dest: "{{ __verification_library }}/verify", program: verify.py, mode: "0755"}
      # The restore_command of the restored copy. It reports a gap in the WAL as an error.
      - {dest: "{{ __verification_library }}/restore_wal.py", copy: "{{ role_path }}/../pgbackrest/files/restore_wal.py", mode: "0755"}
      - {dest: /etc/fraiseql-resilience/verification.json, content: "{{ __verification_known | to_nice_json }}\n"}
      - {dest: "/etc/systemd/system/resilience-verify@.service", template: "resilience-verify@.service.j2"}
  vars:
    __verification_known:
      stanza: "{{ resilience_stanza }}"
      repos: "{{ resilience_layout.repos }}"
      user: "{{ __verification_user }}"
      bin_dir: "{{ resilience_host.postgresql.bin }}"
      directory: "{{ verification_directory }}"
      rto_seconds: "{{ resilience_layout.objectives.rto_seconds | float }}"
      timeout_seconds: "{{ verification_timeout_seconds | int }}"
      turns: "{{ __verification_turns if resilience_layout.backup_hosts | length > 1 else none }}"
  notify: Reload systemd for the verification of backups

- name: configure_repository | Create a timer for each verification of backups
  fraiseql.resilience.files:
    files: "{{ __verification_timer_files }}"
  notify: Restart the timers of the backup verification
