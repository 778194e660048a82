---
# Included on the observer once the members of a lost region are fenced. Needs: plan, fence_unproven.
- name: engine_patroni | promote | Let Patroni use the chosen standby, and no other one yet
  fraiseql.resilience.patroni:
    state: admitted
  delegate_to: "{{ plan.candidate }}"

- name: engine_patroni | promote | Let Patroni promote the chosen standby
  fraiseql.resilience.patroni:
    state: promoted
    fenced: "{{ plan.lost | map(attribute='name') | difference(fence_unproven) }}"
    accepted_loss: "{{ resilience_accept_loss }}"
    timeout: "{{ resilience_patroni_patience_seconds | default(120) }}"
  delegate_to: "{{ plan.candidate }}"
