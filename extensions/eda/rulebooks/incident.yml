---
# Example for Event-Driven Ansible: run the playbook incident for each alert of sev1, to open an incident.
# The observers already open incidents without this rulebook (docs/how-to/incidents.md). Use it only if the first response is switched off.
# Otherwise, each alert gets two incidents.
#
#   ansible-rulebook --rulebook fraiseql.resilience.incident --inventory inventory.yml --vars eda.yml
#
# eda.yml sets eda_token, eda_cert and eda_key. To send the alerts to this rulebook, add a receiver to monitoring_receivers:
#
#   - {kind: webhook, severities: [sev1], url: "https://eda.example.org:5000/alerts", secret: "{{ vault_eda_token }}"}
- name: Open incidents for alerts
  hosts: all
  sources:
    - name: Messages of Alertmanager
      eda.builtin.webhook:
        host: 0.0.0.0
        port: 5000
        token: "{{ eda_token }}"
        certfile: "{{ eda_cert }}"
        keyfile: "{{ eda_key }}"
  rules:
    - name: Open an incident
      # These two alerts belong to incidents that are already open.
      condition: >-
        event.payload.status == "firing" and event.payload.commonLabels.severity == "sev1"
        and event.payload.commonLabels.alertname not in ["FirstResponse", "IncidentNeedsHelp"]
      # Alertmanager repeats its messages.
      throttle:
        once_within: 4 hours
        group_by_attributes:
          - event.payload.commonLabels.cluster
          - event.payload.commonLabels.alertname
      action:
        run_playbook:
          name: fraiseql.resilience.incident
          extra_vars:
            resilience_cluster: "{{ event.payload.commonLabels.cluster }}"
            resilience_incident_mode: opened
            resilience_severity: sev1
            # The alerts of a group share their name, but not their summary. A repeated message finds its open incident by this text.
            resilience_incident_summary: "{{ event.payload.commonLabels.alertname }} fires for {{ event.payload.commonLabels.cluster }}"
            resilience_incident_another: true
            # With only one name, the playbook would page step 2 before the on-call engineer can answer.
            resilience_incident_commander: on-call engineer
            resilience_incident_communications: Event-Driven Ansible
            resilience_requester: Event-Driven Ansible
