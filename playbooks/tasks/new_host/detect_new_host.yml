---
# Finds out whether this host is new. May have: host_function (default: member). Registers: descriptor, incomplete. Sets: new_host. If the
# setup of a host was interrupted, it may have a descriptor but not much else. Such a host counts as new.
- name: new_host | detect_new_host | Check whether the host was set up before
  ansible.builtin.stat:
    path: /etc/fraiseql-resilience/{{ host_function | default('member') }}.json
    get_checksum: false
  register: descriptor

- name: new_host | detect_new_host | Check whether the host's setup is incomplete
  ansible.builtin.stat:
    path: /var/lib/fraiseql-resilience/incomplete
    get_checksum: false
  register: incomplete
  when: descriptor.stat is defined

- name: new_host | detect_new_host | Store in a variable whether the host still needs its setup
  ansible.builtin.set_fact:
    new_host: "{{ not descriptor.stat.exists or incomplete.stat.exists }}"
  when: descriptor.stat is defined
