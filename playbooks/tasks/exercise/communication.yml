---
- name: exercise | communication | Read the contacts of the continuity plan
  fraiseql.resilience.continuity:
    state: read
    cluster: "{{ resilience_cluster }}"
  register: plan

- name: exercise | communication | Check resilience_exercise_answers before a message is sent
  fraiseql.resilience.exercise: &judged
    kind: communication
    cluster: "{{ resilience_cluster }}"
    people: "{{ plan.people }}"
    by_hand: "{{ resilience_exercise_answers | default({}) }}"
    answers: "{{ resilience_contacted.answers | default({}) }}"

- name: exercise | communication | Show how each contact is reached
  ansible.builtin.debug:
    msg: "{{ plan.people | zip(plan.people.values() | map(attribute='receiver', default='by hand')) | map('join', ': ') }}"

- name: exercise | communication | Send a message to each contact that has a receiver
  ansible.builtin.include_role:
    name: fraiseql.resilience.monitoring
    tasks_from: contacts.yml
  when: __monitoring_contacts | length > 0
  vars:
    __monitoring_contacts: "{{ dict(plan.people | zip(plan.people.values() | map(attribute='receiver', default='')) | selectattr(1)) }}"

- name: exercise | communication | Judge the answers
  fraiseql.resilience.exercise: *judged
  register: exercised

- name: exercise | communication | Sign the answers
  ansible.builtin.include_tasks: sign_exercise.yml
  when: not ansible_check_mode
