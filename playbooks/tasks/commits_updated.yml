---
# Included on the observer if the engine is manual, once the members have their settings. Needs: observers. Registers: cluster.
- name: commits_updated | Read whether the primary commits without a standby
  fraiseql.resilience.cluster_info:
  register: cluster

- name: commits_updated | Let commits wait for a synchronous standby if one streams
  ansible.builtin.include_tasks: commits_protected.yml
  when: cluster.primary is not none
