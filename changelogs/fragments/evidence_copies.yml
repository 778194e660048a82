---
minor_changes:
  - Each playbook copies its sealed evidence to the repository host, or to an observer if that host is lost. Playbooks that need earlier
    evidence read it there.
  - awx playbook - stores ``resilience_evidence_key`` in a credential of its own type, so that jobs sign their evidence.
