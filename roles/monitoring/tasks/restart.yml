---
- name: restart | Check the configuration of Prometheus and Alertmanager
  ansible.builtin.command:
    argv: "{{ item }}"
  loop:
    - [promtool, check, config, /etc/prometheus/prometheus.yml]
    - [amtool, check-config, /etc/prometheus/alertmanager.yml]
  changed_when: false
  when: __monitoring_is_observer | bool

# Only programs with changed files restart. All of them use resilience-web.yml.
- name: restart | Restart monitoring programs whose configuration changed
  fraiseql.resilience.units:
    names: "{{ __monitoring_changed | map('regex_replace', '$', '.service') }}"
    state: restarted
  vars:
    __monitoring_changed: >-
      {{ __monitoring_units if __monitoring_written.changed_files | select('search', 'resilience-web[.]yml') | length > 0
         else __monitoring_files | selectattr('dest', 'in', __monitoring_written.changed_files) | map(attribute='unit') | unique }}
