---
- name: configure_member | Write the program and timer that record hashes of the tables
  fraiseql.resilience.files:
    files:
      - {dest: "{{ __verification_library }}/content", program: content.py, mode: "0755"}
      - {dest: /etc/fraiseql-resilience/content.json, content: "{{ __verification_known | to_nice_json }}\n"}
      - {dest: /etc/systemd/system/resilience-content.service, template: resilience-content.service.j2}
      - {dest: /etc/systemd/system/resilience-content.timer, template: resilience-content.timer.j2}
  vars:
    __verification_known:
      repos: "{{ resilience_layout.repos }}"
      hashed_bytes: "{{ verification_hashed_bytes | int }}"
      hold_seconds: "{{ verification_hold_seconds | float }}"
      stagger_seconds: "{{ verification_stagger_seconds | int }}"
      fresh_seconds: "{{ verification_fresh_seconds | int }}"
      timeout_seconds: "{{ verification_timeout_seconds | int }}"
  notify: Restart the timers of the backup verification
