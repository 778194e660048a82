---
- name: run | Restart verification timers whose settings changed
  ansible.builtin.meta: flush_handlers

- name: run | Start the verification timers and remove old timers
  fraiseql.resilience.units:
    names: "{{ __verification_timers }}"
    replaces: "{{ 'resilience-verify@*-*.timer' if __verification_restores | bool else '' }}"
