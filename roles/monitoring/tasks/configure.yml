---
- name: configure | Read the options of the PostgreSQL exporter
  fraiseql.resilience.shell_info:
    # In check mode, it may not be installed yet.
    cmd: "! command -v prometheus-postgres-exporter >/dev/null || prometheus-postgres-exporter --help 2>&1"
  register: __monitoring_exporter
  when: "'prometheus-postgres-exporter' in __monitoring_units"

- name: configure | Check and write the configuration of the monitoring programs
  block:
    - name: configure | Write the configuration of the monitoring programs
      fraiseql.resilience.files:
        files: "{{ __monitoring_placed }}"
      register: __monitoring_written
      no_log: "{{ resilience_secure_logging | bool }}"
  rescue:
    # no_log also hides the reason.
    - name: configure | Report why the configuration was not written
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | regex_replace('://[^ ]+', '://(hidden)') }}"
