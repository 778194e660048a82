---
# The order matters: systemd can reopen a socket only while its service is stopped.
- name: Stop the health agent whose socket changes
  ansible.builtin.systemd_service:
    name: resilience-health.service
    state: stopped
    daemon_reload: true
  listen: Reopen the socket of the health agent
  when: not ansible_check_mode

- name: Restart the socket of the health agent
  fraiseql.resilience.units:
    names: [resilience-health.socket]
    state: restarted
  listen: Reopen the socket of the health agent
  when: not ansible_check_mode

# One after the other: gateways end the sessions of a primary whose agent gives no answer for a second.
- name: Restart the health agent
  fraiseql.resilience.units:
    names: [resilience-health.service]
    state: restarted
  throttle: 1
  when: not ansible_check_mode

# A new agent takes over from the old one, so gateways always get an answer. Hosts that share a machine would slow each other's agents down.
- name: Reload the health agent
  fraiseql.resilience.units:
    names: [resilience-health.service]
    state: reloaded
  throttle: 1
  # With a new unit, the agent has just restarted.
  when: not ansible_check_mode and __health_left_service | default({}) is not changed
