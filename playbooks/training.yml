---
# Purpose, examples and inputs: training.meta.yml
- name: Start or end a training in which the trainee must find a fault
  ansible.builtin.import_playbook: >-
    practice/training/{{ 'end' if resilience_training_mode | default('started') in ['ended', 'given_up'] else 'start' }}_training.yml
