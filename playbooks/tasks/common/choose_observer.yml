---
# Included on localhost if several hosts can run an operation. Needs: confirmed. Registers: confirmed, with an observer that answers.
# Sets: observer_answers, which also has the approvals that were spent on each host.
- name: common | choose_observer | Ask the observers
  ansible.builtin.include_tasks: ask_observers.yml
  vars:
    observers: "{{ confirmed.layout.observers }}"
    earlier_answers: []

# Not always, because a lost primary would delay each failover.
- name: common | choose_observer | Ask the deputies if the observer cannot act, or if they may know an approval
  ansible.builtin.include_tasks: ask_observers.yml
  vars:
    observers: "{{ confirmed.layout.deputies }}"
    earlier_answers: "{{ observer_answers }}"
  when:
    - confirmed.layout.deputies | length > 0
    - resilience_approval | default('', true) | length > 0 or 'observer' not in observer_answers[0].stdout_lines | default([])

- name: common | choose_observer | Choose the observer of the operation
  fraiseql.resilience.confirmation:
    cluster: "{{ resilience_cluster }}"
    confirmation: "{{ resilience_cluster }}"
    answers: "{{ observer_answers }}"
  register: confirmed
