---
short_description: &purpose >-
  Keep the record of an incident: open it, add notes, print the next message to send, and write the review when it is closed.
description: |
  Each observer and repository host keeps a copy in /var/lib/fraiseql-resilience-incidents. All variables: docs/how-to/incidents.md
argument_specs:
  incident:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.incident -e resilience_cluster=orders                          # the open incidents
      … -e resilience_incident_mode=opened -e resilience_severity=sev1 -e '{"resilience_incident_summary": "no order can be saved"}'
      … -e resilience_incident_mode=noted -e '{"resilience_incident_note": "restarted PgBouncer"}'
      … -e resilience_incident_mode=closed
      … -e resilience_incident_mode=test         # send a message marked TEST to every receiver of alerts
    includes: [known_cluster]
    options:
      resilience_incident_mode:
        description: What to do. `test` sends a message marked TEST to every receiver of alerts.
        type: str
        choices: [shown, opened, noted, closed, test]
        default: shown
        context: {question: What to do}
      resilience_incident:
        description: ID of the incident. Needed if several are open, or to close an incident again.
        type: str
      resilience_severity:
        description: The severity. Needed to open an incident.
        type: str
        choices: [sev1, sev2, sev3]
        context: {question: Severity}
      resilience_severity_reason:
        description: Why the severity is lower than the detected one.
        type: str
      resilience_requester:
        description: Your name, if several people share the login.
        type: str
      resilience_incident_summary:
        description: What is broken, in one sentence for colleagues.
        type: str
        context: {question: Summary}
      resilience_incident_note:
        description: What happened, for the timeline.
        type: str
        context: {question: Note}
      resilience_incident_impact:
        description: What customers notice, in their words. Names and addresses of hosts are refused.
        type: str
      resilience_incident_progress:
        description: What is being done, for colleagues and customers.
        type: str
      resilience_incident_at:
        description: When it happened, if that was earlier.
        type: str
      resilience_incident_began:
        description: When the fault began. By default at the first failed transaction or alert.
        type: str
      resilience_incident_reached:
        description: What the incident has reached. This replaces what was measured.
        type: str
        choices: [acknowledged, mitigated, resolved]
      resilience_incident_next_update:
        description: When the next message follows. By default as late as the severity allows.
        type: str
      resilience_incident_commander:
        description: Who leads. By default the person who opens the incident.
        type: str
      resilience_incident_technical:
        description: Who leads the repair.
        type: str
      resilience_incident_communications:
        description: Who writes messages.
        type: str
      resilience_incident_action:
        description: An open action for the review.
        type: str
      resilience_incident_action_owner:
        description: Who does this action.
        type: str
      resilience_incident_action_due:
        description: When this action must be done.
        type: str
      resilience_incident_decided:
        description: "Decisions that start the deadlines of reporting duties: `aware`, `classified_major`, `personal_data`."
        type: list
        elements: str
      resilience_incident_reported:
        description: Reports that were sent to an authority, such as `gdpr_notification`.
        type: list
        elements: str
      resilience_incident_another:
        description: Whether to open an incident although one is open.
        type: bool
        default: false
      resilience_incident_anyway:
        description: Whether to close the incident although clients cannot write.
        type: bool
        default: false
      resilience_incident_drill:
        description: Whether this is a drill. Messages say so, and statistics leave it out.
        type: bool
        default: false
      resilience_incident_messages:
        description: Your own texts for `colleagues`, `customers` and `all_clear`.
        type: dict
        context: {setting: true}
      resilience_incident_public_names:
        description: Names of hosts that customers may read, because they are also common words.
        type: list
        elements: str
        context: {setting: true}
      resilience_incident_directory:
        description: Directory for the records on observers and repository hosts.
        type: path
        default: /var/lib/fraiseql-resilience-incidents
        context: {setting: true}
      resilience_incident_chat_token:
        description: Token of the bot that opens a channel for each incident.
        type: str
        no_log: true
        context: {setting: true}
      resilience_incident_chat_url:
        description: Address of the chat server.
        type: str
        default: https://slack.com
        context: {setting: true}
      resilience_incident_chat_team:
        description: The team in Mattermost. Without a team, the server is Slack.
        type: str
        context: {setting: true}
    return:
      resilience_incident_result: The incident and its next message.
