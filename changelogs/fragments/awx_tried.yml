---
bugfixes:
  - awx playbook - checks the address of AWX and the token that reads approvals before it changes anything, and prints no token if a task
    fails. ``resilience_awx_update_secrets`` replaces an expired token.
  - awx playbook - a workflow that waits for its approval no longer blocks the same operation on other clusters.
  - The execution environment leaves out Git, package caches and the system packages of ``community.crypto``, and uses pipelining.
