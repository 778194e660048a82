---
# Included on the observer. Outside of its home region, Patroni uses only the members in the primary's region. Needs: cluster, with a primary.
- name: engine_patroni | follow_region | Let Patroni use the members in the primary's region
  fraiseql.resilience.patroni:
    state: "{{ 'admitted' if item.region | string == resilience_layout.hosts[cluster.primary].region else 'excluded' }}"
  delegate_to: "{{ item.name }}"
  loop: "{{ (running + restarting) | selectattr('name', 'in', resilience_layout.patroni_reserves) | unique(attribute='name') }}"
  vars:
    running: "{{ cluster.members | selectattr('standing', 'in', ['primary', 'standby']) }}"
    # Just after a switchover, PostgreSQL does not answer on the old primary.
    restarting: "{{ cluster.members | selectattr('ssh_answers') | selectattr('name', 'in', cluster.patroni.members) }}"
  loop_control:
    label: "{{ item.name }}"
  ignore_unreachable: true
