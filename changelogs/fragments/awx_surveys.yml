---
bugfixes:
  - awx playbook - surveys ask for the lost primary, and for the reasons to accept a loss, a missing fence or failed transactions. Before,
    a failover that asked for one of these could not continue in AWX.
  - awx playbook - a drill that may lose data has a workflow with the two approvals that it needs.
  - awx playbook - refuses a key with a passphrase and an address without TLS, because each job would fail with them later.
  - awx playbook - jobs find the API behind the gateway of Ansible Automation Platform. Another organization may have a project of the
    same name.
