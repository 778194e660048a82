---
major_changes:
  - >-
    monitoring - until an alert is acknowledged, Alertmanager also notifies the receivers with ``step`` 2, and later those with ``step``
    3. The new variable ``resilience_severities`` sets the times, and the names of contacts and approvers in messages and runbooks.
  - >-
    monitoring - ``site`` sends a message marked TEST to each new or changed receiver, and fails if the receiver does not accept it. Set
    ``monitoring_test_messages`` to ``false`` to switch this off.
minor_changes:
  - acknowledge - new playbook that silences an alert for 30 minutes, with the module ``acknowledgement``.
  - incident - sends the TEST messages again with ``resilience_incident_mode=test``, with the module ``receiver_trial``.
