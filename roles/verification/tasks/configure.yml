---
- name: configure | Configure the verification of backups
  ansible.builtin.include_tasks:
    file: configure_repository.yml
    apply:
      tags: [verification_configure]
  when: __verification_restores | bool

- name: configure | Set up the timer that records hashes of the member's tables
  ansible.builtin.include_tasks:
    file: configure_member.yml
    apply:
      tags: [verification_configure]
  when: __verification_is_member | bool
