---
# Included on each observer with monitoring while one person holds all roles at sev1. Needs: incident. Registers: called.
#
# A repeated alert is the same alert for Alertmanager. It ends by itself when it is not repeated.
- name: incident | call_for_help | Send the alert IncidentNeedsHelp to Alertmanager
  ansible.builtin.uri:
    url: "https://{{ address }}:{{ resilience_host.settings.monitoring_alertmanager_port }}/api/v2/alerts"
    method: POST
    body_format: json
    body:
      - labels: {alertname: IncidentNeedsHelp, cluster: "{{ resilience_cluster }}", severity: sev1, class: service}
        annotations:
          summary: "{{ incident.call }}"
          next: Run the playbook incident to see what is known, and take a role
        endsAt: "{{ '%Y-%m-%dT%H:%M:%SZ' | strftime(now().timestamp() + 1800, utc=true) }}"
    ca_path: "{{ tls }}/ca.crt"
    client_cert: "{{ tls }}/host.crt"
    client_key: "{{ tls }}/host.key"
    timeout: 10
  register: called
  changed_when: true
  vars:
    address: "{{ resilience_host.place }}"
    tls: "{{ resilience_host.tls.directory }}"
