---
# Written by scripts/awx_project.py. Change that script instead of this file.
- name: "Replace a lost primary: fence it, promote the standby with the newest WAL, and protect the cluster again."
  ansible.builtin.import_playbook: fraiseql.resilience.failover
