---
- name: continuity | exercise_review | Check the continuity plan and show what is due
  ansible.builtin.import_tasks: plan_checked.yml
  vars:
    plan_state: reviewed

- name: continuity | exercise_review | Pass the review to the next AWX workflow node
  ansible.builtin.set_stats:
    data:
      resilience_exercise_due: "{{ checked.due }}"
