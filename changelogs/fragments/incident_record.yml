---
bugfixes:
  - responder - let Alertmanager repeat all alerts of a write that failed with an unexpected error. Before, some of them were lost.
  - responder - a damaged byte in one journal no longer stops the response to all alerts.
