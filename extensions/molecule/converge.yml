---
- name: Set up the cluster
  ansible.builtin.import_playbook: fraiseql.resilience.site
