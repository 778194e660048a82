---
- name: run | Restart monitoring programs whose configuration changed
  ansible.builtin.include_tasks:
    file: restart.yml
    apply:
      tags: [monitoring_run]
  when: __monitoring_written is changed and not ansible_check_mode

- name: run | Start and enable the monitoring programs
  fraiseql.resilience.units:
    names: "{{ __monitoring_units | map('regex_replace', '$', '.service') }}"
