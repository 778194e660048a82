---
- name: Check the variables of the fast failover
  ansible.builtin.import_tasks: preflight.yml
  tags: [fast_failover_configure]
- name: Install the packages of the fast failover
  ansible.builtin.import_tasks: install.yml
  tags: [fast_failover_install]
# In check mode, the following tasks need the user of the service.
- name: Configure the fast failover
  ansible.builtin.import_tasks: configure.yml
  when: not (ansible_check_mode and __fast_failover_made | default({}) is changed)
  tags: [fast_failover_configure]
- name: Start the fast failover
  ansible.builtin.import_tasks: run.yml
  when: not (ansible_check_mode and __fast_failover_made | default({}) is changed)
  tags: [fast_failover_run]
- name: Check that the observer can fence
  ansible.builtin.import_tasks: check.yml
  when: __fast_failover_fences and not ansible_check_mode
  tags: [fast_failover_run]
