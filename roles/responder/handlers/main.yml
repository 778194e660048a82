---
- name: Restart the responder
  fraiseql.resilience.units:
    names: [resilience-responder.service]
    state: restarted
  when: not ansible_check_mode
