---
# Before the configuration: if a new receiver does not work, Alertmanager keeps the old ones.
- name: receivers | Send a TEST message to new and changed receivers of alerts
  fraiseql.resilience.receiver_trial:
    receivers: "{{ __monitoring_trials }}"
    cluster: "{{ resilience_cluster }}"
    again: "{{ __monitoring_again }}"
    address: "{{ resilience_address }}"
    ca: "{{ __monitoring_tls }}/ca.crt"
    cert: "{{ __monitoring_tls }}/host.crt"
    key: "{{ __monitoring_tls }}/host.key"
    record: "{{ __monitoring_record }}"
  when: __monitoring_is_observer | bool and (monitoring_test_messages | bool or __monitoring_again | bool)
  vars:
    # Ansible would write the secrets of some receivers to the system log, because it does not find them in texts with line breaks.
    ansible_no_target_syslog: true
