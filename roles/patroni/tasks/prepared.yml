---
# Sets up a host that gets its data later, from the playbook restore.
- name: prepared | Install Patroni
  ansible.builtin.import_tasks: install.yml
- name: prepared | Configure Patroni
  ansible.builtin.import_tasks: configure.yml
