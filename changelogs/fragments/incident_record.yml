---
bugfixes:
  - responder - let Alertmanager repeat all alerts of a write that failed with an unexpected error. Before, some of them were lost.
  - responder - a damaged byte in one journal no longer stops the response to all alerts.
  - incident - write no all-clear and no time until resolved if the incident is closed while clients still cannot write.
  - incident - accept later notes for an incident that was closed with ``resilience_incident_anyway``.
  - incident - a late note no longer moves the end of the incident, which added later outages to its review.
  - incident - an unrelated alert that fires all the time no longer counts as the detection of the fault.
  - incident - keep host names without their domain, and short IPv6 addresses, out of messages to customers.
  - incident - show the command that writes the next message.
