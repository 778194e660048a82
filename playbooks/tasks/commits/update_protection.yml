---
# Included on the observer if the engine is manual, once the members have their settings. Needs: observers. Registers: cluster.
- name: commits | update_protection | Read whether the primary commits without a standby
  fraiseql.resilience.cluster_info:
  register: cluster

- name: commits | update_protection | Let commits wait for a synchronous standby if one streams
  ansible.builtin.include_tasks: protect_commits.yml
  when: cluster.primary is not none
