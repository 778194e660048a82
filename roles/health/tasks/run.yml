---
- name: run | Restart the health agent if its settings changed
  ansible.builtin.meta: flush_handlers

- name: run | Start and enable the health agent and its socket
  fraiseql.resilience.units:
    names: [resilience-health.socket, resilience-health.service]
