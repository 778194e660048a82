---
# Included on an observer. Ends the acknowledgement of an alert, because a later drill needs the notifications. Needs: alert.
- name: end_acknowledgement | End the acknowledgement of the drill's alert
  fraiseql.resilience.silence:
    url: "https://{{ address }}:{{ resilience_host.settings.monitoring_alertmanager_port }}"
    matchers: {alertname: "{{ alert }}", cluster: "{{ resilience_cluster }}"}
    state: absent
    ca: "{{ tls }}/ca.crt"
    cert: "{{ tls }}/host.crt"
    key: "{{ tls }}/host.key"
  vars:
    address: "{{ resilience_host.place }}"
    tls: "{{ resilience_host.tls.directory }}"
