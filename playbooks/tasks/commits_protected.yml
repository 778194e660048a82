---
# Included on the observer. Needs, and may have: the variables of commits_confirmed.yml.
- name: commits_protected | Let commits wait for a standby again, or record that they do
  ansible.builtin.include_tasks: "{{ 'commits_confirmed.yml' if released else 'commits_recorded.yml' }}"
  vars:
    released: "{{ cluster.unconfirmed is not none or cluster.members | selectattr('unconfirmed') | length > 0 }}"
