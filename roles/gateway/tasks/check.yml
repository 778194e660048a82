---
- name: check | Wait until a session through the gateway reaches the primary
  fraiseql.resilience.shell_info:
    argv: [/usr/local/lib/fraiseql-resilience/hold_clients.py, --look]
  register: __gateway_look
  until: >-
    __gateway_look is succeeded
    and (not (gateway_require_primary | bool) or (__gateway_look.stdout | from_json).primary is not none)
  retries: 10
  delay: 1
  when: not ansible_check_mode
