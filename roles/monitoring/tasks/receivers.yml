---
- name: receivers | Check that Alertmanager supports Microsoft Teams
  when: __monitoring_is_observer | bool and 'teams' in monitoring_receivers | map(attribute='kind')
  block:
    - name: receivers | Read the version of Alertmanager
      fraiseql.resilience.shell_info:
        cmd: prometheus-alertmanager --version 2>&1 | sed -n '1s/.* version \([0-9.]*\).*/\1/p'
      register: __monitoring_version

    - name: receivers | Require Alertmanager 0.28 for Microsoft Teams
      fraiseql.resilience.require:
        that: __monitoring_version.stdout | default('0.28', true) is version('0.28', '>=')
        message: In monitoring_receivers, teams needs Alertmanager 0.28, but {{ inventory_hostname }} has {{ __monitoring_version.stdout }}
        kind: input

# Before the configuration: if a new receiver does not work, Alertmanager keeps the old ones.
- name: receivers | Send a TEST message to new and changed receivers of alerts
  fraiseql.resilience.receiver_trial:
    receivers: "{{ __monitoring_alertmanager.trials }}"
    cluster: "{{ resilience_cluster }}"
    again: "{{ __monitoring_again }}"
    address: "{{ resilience_address }}"
    ca: "{{ resilience_host.tls.ca }}"
    cert: "{{ resilience_host.monitoring_tls.cert }}"
    key: "{{ resilience_host.monitoring_tls.key }}"
    record: "{{ __monitoring_record }}"
  when: __monitoring_is_observer | bool and (monitoring_test_messages | bool or __monitoring_again | bool)
  vars:
    # Ansible would write the secrets of some receivers to the system log, because it does not find them in texts with line breaks.
    ansible_no_target_syslog: true
