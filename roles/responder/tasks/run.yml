---
- name: run | Restart the responder if its files changed
  ansible.builtin.meta: flush_handlers

- name: run | Start and enable the responder
  fraiseql.resilience.units:
    names: [resilience-responder.service]
