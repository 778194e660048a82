---
- name: run | Restart or reload the application if its files changed
  ansible.builtin.meta: flush_handlers

- name: run | Start and enable the application
  fraiseql.resilience.units:
    names: ["{{ __application_unit }}"]
