---
- name: exercise | review | Check the continuity plan and show what is due
  ansible.builtin.import_tasks: ../continuity/check_plan.yml
  vars:
    plan_state: reviewed

- name: exercise | review | Pass the review to the next AWX workflow node
  ansible.builtin.set_stats:
    data:
      resilience_exercise_due: "{{ checked.due }}"

- name: exercise | review | Show how much is due
  ansible.builtin.debug:
    msg: "Verdict on the plan: {{ checked.verdict }}. {{ checked.due | length }} tasks are due; the list is above"
  register: result_lines
