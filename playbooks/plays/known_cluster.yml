---
# The first plays of playbooks that only read. They refuse an unknown cluster: without hosts to ask, every check would pass. Later plays
# address the cluster's hosts as after begin.yml. May have: needed_functions, as in begin.yml; confirmation. Without confirmation, the user
# does not have to repeat the cluster's name.
- name: Check the cluster's name and group its hosts
  hosts: localhost
  gather_facts: false
  vars:
    confirmation: "{{ resilience_cluster | default('') }}"
  tasks:
    - name: Check that resilience_cluster names a known cluster
      fraiseql.resilience.confirmation:
        cluster: "{{ resilience_cluster | default(omit) }}"
        confirmation: "{{ confirmation }}"
        needed_functions: "{{ needed_functions | default(omit) }}"
      register: confirmed

    - name: Choose an observer that answers
      ansible.builtin.include_tasks: ../tasks/common/choose_observer.yml
      # An operation within another one keeps its observer.
      when: (confirmed.layout.observers + confirmed.layout.deputies) | length > 1 and 'resilience_observer_' ~ resilience_cluster not in groups

    - name: Group the cluster's hosts by function
      ansible.builtin.import_tasks: ../tasks/common/group_hosts.yml

- name: Check that --limit does not exclude localhost
  # As in begin.yml.
  hosts: "{{ groups['resilience_observer_' ~ resilience_cluster | default('')] | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  run_once: true
  tasks:
    - name: Check that --limit does not exclude localhost
      fraiseql.resilience.confirmation:
        state: given
        cluster: "{{ resilience_cluster | default('') }}"
      # In check mode, there is no evidence yet, and none is needed.
      check_mode: true
