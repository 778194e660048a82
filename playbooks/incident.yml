---
# Purpose, examples and inputs: incident.meta.yml
- name: Record the incident, or test the receivers of alerts
  ansible.builtin.import_playbook: "incidents/{{ 'test' if resilience_incident_mode | default('') == 'test' else 'recorded' }}.yml"
