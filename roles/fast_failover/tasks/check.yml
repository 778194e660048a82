---
- name: check | Wait until the service has tried the fence agents
  ansible.builtin.command:
    argv: ["{{ __fast_failover_program }}", --check]
  register: __fast_failover_checked
  changed_when: false
  failed_when: false

- name: check | Check that the observer could fence each member
  fraiseql.resilience.require:
    that: __fast_failover_checked.rc == 0
    message: "{{ inventory_hostname }} could not fence a lost primary: {{ __fast_failover_checked.stdout or __fast_failover_checked.stderr }}"
    next_step: >-
      make sure that resilience_fence_agent works on {{ inventory_hostname }} for the user {{ __fast_failover_user }}, then run this command again
    next_variables: {}
