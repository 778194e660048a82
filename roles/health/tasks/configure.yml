---
- name: configure | Write the socket unit of the health agent
  fraiseql.resilience.files:
    files:
      - {dest: /etc/systemd/system/resilience-health.socket, template: resilience-health.socket.j2}
  notify: "{{ ['Reopen the socket of the health agent'] if __resilience_restarts_here | default(true) else [] }}"
  # The playbook configure leaves these files to site: while the primary's agent restarts, a busy host can lose sessions.
  check_mode: "{{ ansible_check_mode or not __resilience_restarts_here | default(true) }}"
  register: __health_left_socket

- name: configure | Write the service unit of the health agent
  fraiseql.resilience.files:
    files:
      - {dest: /etc/systemd/system/resilience-health.service, template: resilience-health.service.j2}
  notify: "{{ ['Restart the health agent'] if __resilience_restarts_here | default(true) else [] }}"
  check_mode: "{{ ansible_check_mode or not __resilience_restarts_here | default(true) }}"
  register: __health_left_service

- name: configure | Write the program of the health agent
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: "{{ __health_program }}", program: health_agent.py, mode: "0755"}
  notify: "{{ ['Reload the health agent'] if __resilience_restarts_here | default(true) else [] }}"
  check_mode: "{{ ansible_check_mode or not __resilience_restarts_here | default(true) }}"
  register: __health_left_program

- name: configure | Write the settings of the health agent
  fraiseql.resilience.files:
    files:
      - dest: /etc/fraiseql-resilience/health.json
        content: "{{ __health_configuration | to_nice_json }}\n"
        group: "{{ health_user }}"
        mode: "0640"
  no_log: "{{ resilience_secure_logging | bool }}"
  notify: "{{ [] if __health_left_to_site else ['Reload the health agent'] }}"
  check_mode: "{{ ansible_check_mode or __resilience_planning | default(false) or __health_left_to_site }}"
  vars:
    # An older program would not start with a check that it does not know.
    __health_left_to_site: >-
      {{ not __resilience_restarts_here | default(true)
         and (__health_left_service | default({}) is changed or __health_left_program | default({}) is changed) }}
