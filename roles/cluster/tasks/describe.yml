---
# May have: __resilience_checked_role, empty to check all roles of the host. Sets: resilience_layout, resilience_host.
- name: describe | Describe the cluster from the inventory
  ansible.builtin.set_fact: # noqa: var-naming[no-role-prefix]
    resilience_layout: "{{ lookup('fraiseql.resilience.layout') }}"
    resilience_host: "{{ lookup('fraiseql.resilience.layout').hosts[inventory_hostname] | default({}) }}"
    __resilience_described: "{{ __resilience_describing if resilience_cluster is defined and __resilience_in_own_play else [] }}"

- name: describe | Check the description of the cluster
  fraiseql.resilience.require:
    that: __resilience_problem | length == 0
    message: "{{ __resilience_problem }}"
    kind: input
  vars:
    __resilience_problem: >-
      {{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, __resilience_checked_role | default('cluster'),
           resilience_severities, ansible_facts) }}
