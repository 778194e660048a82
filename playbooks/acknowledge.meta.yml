---
short_description: &purpose "Acknowledge an alert: silence it in Alertmanager for 30 minutes."
description: |
  Alertmanager still sends all other alerts.

  Run it again to extend the silence. If the alert still fires when the silence ends, Alertmanager sends notifications again.
argument_specs:
  acknowledge:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.acknowledge -e resilience_cluster=orders
      … -e resilience_alert=NoPrimary            needed if several alerts fire
      … -e resilience_requester=anna             your name, if several people share the login
    includes: [known_cluster]
    options:
      resilience_alert:
        description: Name of the alert. Needed if several alerts fire.
        type: str
        context: {question: Alert}
      resilience_requester:
        description: Your name, if several people share the login.
        type: str
