---
# Included on the observer. Looks for a history that the primary does not have: on members that do not stream, in pg_receivewal's WAL,
# and in the repositories. Needs: cluster, with a primary. May have: given_way, a member that is known to be fenced.
# Registers: history, histories. Sets: history_problem, history_unasked.
- name: rejoin | read_history | Read the timelines of the primary and the repositories
  fraiseql.resilience.history_info:
  delegate_to: "{{ cluster.primary }}"
  register: history

- name: rejoin | read_history | Compare other members and pg_receivewal with the primary
  fraiseql.resilience.history_info:
    primary: "{{ history.primary }}"
  delegate_to: "{{ item }}"
  loop: >-
    {{ cluster.members | rejectattr('name', '==', cluster.primary) | selectattr('receiving_from', 'none') | map(attribute='name')
       | union(resilience_layout.repository_hosts) | sort }}
  ignore_unreachable: true
  register: histories

- name: rejoin | read_history | Store in a variable whether the primary lacks a history
  ansible.builtin.set_fact:
    history_unasked: "{{ unasked }}"
    history_problem: >-
      {{ ([history] + histories.results) | fraiseql.resilience.history_problem(
           cluster, unasked | intersect(cluster.members | map(attribute='name')) | difference(given_way | default([]))) }}
  vars:
    unasked: "{{ histories.results | selectattr('unreachable', 'defined') | map(attribute='item') }}"
