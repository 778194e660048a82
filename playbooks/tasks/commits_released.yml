---
# Included on the observer if no synchronous standby is left. Lets one member commit without one. Needs: alone, that member.
#
# The record comes first: a later failover cannot ask this member, and must not fence it by quorum.
- name: commits_released | Record on the observers which member commits without a standby
  fraiseql.resilience.owned_files:
    files:
      - {dest: /var/lib/fraiseql-resilience/unconfirmed, content: "{{ alone | b64encode }}"}
  delegate_to: "{{ item }}"
  loop: "{{ groups['resilience_observers_' ~ resilience_cluster] }}"
  ignore_unreachable: "{{ item != inventory_hostname }}"

- name: commits_released | Let commits go on without a synchronous standby
  fraiseql.resilience.commit_wait:
    state: lifted
  delegate_to: "{{ alone }}"
