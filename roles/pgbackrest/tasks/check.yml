---
- name: check | Wait until the pgBackRest server answers over TLS
  fraiseql.resilience.shell_info:
    argv:
      - runuser
      - --user={{ pgbackrest_user }}
      - --
      - pgbackrest
      - server-ping
      - "{{ resilience_address }}"
      - --tls-server-port={{ pgbackrest_port }}
      - --io-timeout=5
  register: __pgbackrest_ping
  until: __pgbackrest_ping.rc == 0
  retries: 5
  delay: 1
  when: __pgbackrest_serves | bool and not ansible_check_mode
