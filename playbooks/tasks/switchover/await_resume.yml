---
# Included on the observer before it looks at the cluster. Registers: holds_seen.
#
# The gateway's hold continues if its run is killed, and may move the primary during this run. The hold has a deadline of its own.
- name: switchover | await_resume | Wait until the gateways have resumed all clients
  fraiseql.resilience.shell_info:
    argv: [systemctl, show, --property=ActiveState, --value, resilience-hold.service]
  delegate_to: "{{ item }}"
  loop: "{{ resilience_layout.gateways }}"
  register: holds_seen
  until: holds_seen.stdout | default('') not in ['active', 'activating', 'deactivating']
  retries: 60
  delay: 1
  # Ignore a gateway that cannot be reached: this run holds no clients there.
  failed_when: holds_seen.stdout | default('') in ['active', 'activating', 'deactivating']
  ignore_unreachable: true
