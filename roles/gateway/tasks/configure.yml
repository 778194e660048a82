---
- name: configure | Read PgBouncer's version
  fraiseql.resilience.shell_info:
    cmd: pgbouncer --version 2>/dev/null | sed -n 's/^PgBouncer //p'
  register: __gateway_pgbouncer

- name: configure | Install the program that pauses clients at the gateway
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: /var/lib/fraiseql-resilience-gateway, directory: true, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/timed_line.py, copy: ../../../plugins/module_utils/core/timed_line.py}
      - {dest: /usr/local/lib/fraiseql-resilience/hold_clients.py, copy: hold_clients.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/try_haproxy.py, copy: try_haproxy.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/try_pgbouncer.py, copy: try_pgbouncer.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/login_secrets.py, copy: login_secrets.py, mode: "0755"}
      - {dest: /etc/fraiseql-resilience/gateway.json, content: "{{ __gateway_descriptor | ansible.builtin.to_nice_json }}\n"}

- name: configure | Write the passwords with which the gateway logs in
  fraiseql.resilience.files:
    files:
      - dest: "/etc/fraiseql-resilience/gateway{{ resilience_host.turn }}.pgpass"
        content: |
          {{ __resilience_monitor_pgpass }}
          *:*:*:{{ resilience_host.logins.lookup }}:{{ __resilience_lookup_password | ansible.builtin.regex_replace('([:\\])', '\\\1') }}
        mode: "0600"
  no_log: "{{ resilience_secure_logging | bool }}"

- name: configure | Read the password hashes for PgBouncer's list of users
  fraiseql.resilience.shell_info:
    cmd: /usr/local/lib/fraiseql-resilience/login_secrets.py
  register: __gateway_secrets
  when: not __gateway_asks | bool
  # In check mode, a new host does not have this program yet.
  failed_when: __gateway_secrets.rc | default(1) != 0 and not ansible_check_mode
  no_log: "{{ resilience_secure_logging | bool }}"

- name: configure | Write PgBouncer's list of users
  fraiseql.resilience.files:
    files:
      - {dest: /etc/pgbouncer/userlist.txt, template: userlist.txt.j2, owner: postgres, group: postgres, mode: "0640"}
  no_log: "{{ resilience_secure_logging | bool }}"
  notify: Reload PgBouncer

- name: configure | Set the log and the restart policy of HAProxy
  fraiseql.resilience.files:
    files:
      - {dest: /etc/systemd/system/haproxy.service.d, directory: true, mode: "0755"}
      - {dest: /etc/systemd/system/haproxy.service.d/resilience.conf, template: haproxy-service.conf.j2}
  notify: "{{ ['Restart HAProxy'] if __resilience_restarts_here | default(true) else [] }}"
  # The playbook configure restarts nothing, so it leaves these files to site.
  check_mode: "{{ ansible_check_mode or not __resilience_restarts_here | default(true) }}"
  register: __gateway_left_haproxy

# Neither needs a restart, which would disconnect all clients.
- name: configure | Restrict the rights of HAProxy and PgBouncer, and slow down failed restarts
  fraiseql.resilience.files:
    files:
      - {dest: /etc/systemd/system/haproxy.service.d/sandbox.conf, template: haproxy-sandbox.conf.j2}
      - {dest: /etc/systemd/system/haproxy.service.d/pause.conf, template: pause.conf.j2}
      - {dest: /etc/systemd/system/pgbouncer.service.d, directory: true, mode: "0755"}
      - {dest: /etc/systemd/system/pgbouncer.service.d/sandbox.conf, template: pgbouncer-sandbox.conf.j2}
      - {dest: /etc/systemd/system/pgbouncer.service.d/pause.conf, template: pause.conf.j2}
  notify: Reload systemd for the gateway

- name: configure | Install the program with which HAProxy closes sessions
  fraiseql.resilience.files:
    files:
      - {dest: /usr/local/lib/fraiseql-resilience/keep_sessions.lua, copy: keep_sessions.lua}
  notify: Reload HAProxy
  register: __gateway_sessions

# With a wrong port of the health agents, clients would get errors right after the reload.
- name: configure | Write HAProxy's configuration if a temporary HAProxy finds the primary with it
  fraiseql.resilience.files:
    files:
      - dest: /etc/haproxy/haproxy.cfg
        template: haproxy.cfg.j2
        validate: "{{ none if __gateway_planned and __gateway_sessions is changed else '/usr/local/lib/fraiseql-resilience/try_haproxy.py %s' }}"
  vars:
    # A plan does not install the program above, and HAProxy does not start without it.
    __gateway_planned: "{{ ansible_check_mode or __resilience_planning | default(false) }}"
  notify: Reload HAProxy

- name: configure | Set PgBouncer's address, file limit and restart policy
  fraiseql.resilience.files:
    files:
      - {dest: /etc/pgbouncer/listen.ini, template: listen.ini.j2, owner: postgres, group: postgres, mode: "0640"}
      - {dest: /etc/systemd/system/pgbouncer.service.d/resilience.conf, template: pgbouncer-service.conf.j2}
  notify: "{{ ['Restart PgBouncer'] if __resilience_restarts_here | default(true) else [] }}"
  # The playbook configure restarts nothing, so it leaves these files to site.
  check_mode: "{{ ansible_check_mode or not __resilience_restarts_here | default(true) }}"
  register: __gateway_left_pgbouncer

# Check the file first: when PgBouncer reloads, an invalid value silently sets all later settings to their defaults, also client TLS.
- name: configure | Write PgBouncer's settings after PgBouncer has checked them
  fraiseql.resilience.files:
    files:
      - dest: /etc/pgbouncer/pgbouncer.ini
        template: pgbouncer.ini.j2
        owner: postgres
        group: postgres
        mode: "0640"
        validate: /usr/local/lib/fraiseql-resilience/try_pgbouncer.py %s
  notify: Reload PgBouncer
