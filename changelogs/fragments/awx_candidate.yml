---
bugfixes:
  - playbooks switchover and failover - in an AWX workflow, they promote only the member that the approved plan named.
