---
# Included on the observer. Needs, and may have: the variables of require_standby.yml.
- name: commits | protect_commits | Let commits wait for a standby again, or record that they do
  ansible.builtin.include_tasks: "{{ 'require_standby.yml' if released else 'record_protection.yml' }}"
  vars:
    released: "{{ cluster.unconfirmed is not none or cluster.members | selectattr('unconfirmed') | length > 0 }}"
