---
# Purpose, examples and inputs: exercise.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Run the exercise
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    exercise: "{{ resilience_exercise_mode | default('review') }}"
  tasks:
    - name: Run the tasks of the exercise
      ansible.builtin.include_tasks: "tasks/exercise/{{ exercise }}.yml"
