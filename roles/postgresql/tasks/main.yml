---
- name: Check the variables of PostgreSQL
  ansible.builtin.import_tasks: preflight.yml
  tags: [postgresql_install, postgresql_configure, postgresql_run]
- name: Install PostgreSQL
  ansible.builtin.import_tasks: install.yml
  tags: [postgresql_install]
- name: Configure PostgreSQL
  ansible.builtin.import_tasks: configure.yml
  when: not __postgresql_uninstalled
  tags: [postgresql_configure]
- name: Start PostgreSQL on a member that has data
  ansible.builtin.import_tasks: run.yml
  when: not __postgresql_uninstalled
  tags: [postgresql_run]
