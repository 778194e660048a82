---
bugfixes:
  - playbooks switchover, failover and failback - in an AWX workflow, they promote the member that the approved plan named.
