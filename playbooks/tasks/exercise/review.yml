---
- name: exercise | review | Check the continuity plan and show what is due
  ansible.builtin.import_tasks: ../continuity/check_plan.yml
  vars:
    plan_state: reviewed

- name: exercise | review | Pass the review to the next AWX workflow node
  ansible.builtin.set_stats:
    data:
      resilience_exercise_due: "{{ checked.due }}"
