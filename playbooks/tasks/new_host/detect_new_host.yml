---
# Finds out whether this host is new. May have: host_function (default: member). Registers: setup_marks. Sets: new_host, if the host answers.
# If the setup of a host was interrupted, it may have a descriptor but not much else. Such a host counts as new.
- name: new_host | detect_new_host | Check whether the host was set up before
  fraiseql.resilience.shell_info:
    cmd: |
      test ! -e /etc/fraiseql-resilience/{{ host_function | default('member') }}.json || echo descriptor
      test ! -e /var/lib/fraiseql-resilience/incomplete || echo incomplete
  register: setup_marks

- name: new_host | detect_new_host | Store in a variable whether the host still needs its setup
  ansible.builtin.set_fact:
    new_host: "{{ setup_marks.stdout_lines != ['descriptor'] }}"
  when: setup_marks.rc is defined
