---
- name: Set up the cluster
  ansible.builtin.import_playbook: fraiseql.resilience.site
  vars:
    # The test of idempotence must run every role.
    resilience_site_mode: full
