---
# Included on an observer. Ends the acknowledgement of an alert, because a later drill needs the notifications. Needs: alert.
- name: end_acknowledgement | End the acknowledgement of the drill's alert
  fraiseql.resilience.silence:
    url: "https://{{ address }}:{{ monitoring_alertmanager_port | default(9093) }}"
    matchers: {alertname: "{{ alert }}", cluster: "{{ resilience_cluster }}"}
    state: absent
    ca: "{{ tls }}/ca.crt"
    cert: "{{ tls }}/host.crt"
    key: "{{ tls }}/host.key"
  vars:
    address: "{{ resilience_address | default(inventory_hostname) | regex_replace('^(.*:.*)$', '[\\1]') }}"
    tls: "{{ tls_directory | default('/etc/fraiseql-resilience/tls') }}"
