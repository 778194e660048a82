---
# Included on the observer. Outside of its home region, Patroni uses only the members in the primary's region. Needs: cluster, with a primary.
- name: engine_patroni | follow_region | Let Patroni use the members in the primary's region
  fraiseql.resilience.patroni:
    state: "{{ 'admitted' if item.region | string == resilience_layout.hosts[cluster.primary].region else 'excluded' }}"
  delegate_to: "{{ item.name }}"
  loop: "{{ cluster.members | selectattr('standing', 'in', ['primary', 'standby']) | selectattr('name', 'in', resilience_layout.patroni_reserves) }}"
  loop_control:
    label: "{{ item.name }}"
  ignore_unreachable: true
