---
bugfixes:
  - awx playbook - surveys ask for the lost primary, and for the reasons to accept a loss, a missing fence or failed transactions. Before,
    a failover that asked for one of these could not continue in AWX.
  - awx playbook - a drill that may lose data has a workflow with the two approvals that it needs.
