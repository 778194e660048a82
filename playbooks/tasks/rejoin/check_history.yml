---
# Included on the observer before a step that lets the cluster go on with its primary. Needs: cluster, with a primary.
- name: rejoin | check_history | Look for a history that the primary does not have
  ansible.builtin.include_tasks: read_history.yml

- name: rejoin | check_history | Check that the primary has the newest history
  fraiseql.resilience.require:
    that: history_problem | length == 0 or resilience_accept_loss | default('', true) | length > 0
    message: "{{ history_problem.message | default('') }}"
    next_step: "{{ history_problem.next_step | default(omit) }}"
    next_playbook: "{{ history_problem.next_playbook | default(omit) }}"
    next_variables: "{{ history_problem.next_variables | default(omit) }}"

- name: rejoin | check_history | Show which history is given up
  ansible.builtin.debug:
    msg: "{{ history_problem.message }}. The loss is accepted: {{ resilience_accept_loss }}"
  when: history_problem | length > 0
