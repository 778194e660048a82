---
# Included on the observer if no synchronous standby is left. Lets one member commit without one. Needs: alone, that member.
#
# The record comes first: a later failover cannot ask this member, and must not fence it by quorum.
- name: commits | release_commits | Record on the observers which member commits without a standby
  ansible.builtin.import_tasks: record_protection.yml
  vars:
    observers: "{{ resilience_layout.observers + resilience_layout.deputies }}"

- name: commits | release_commits | Let commits go on without a synchronous standby
  fraiseql.resilience.commit_wait:
    state: lifted
  delegate_to: "{{ alone }}"
