---
- name: Read whether the member is configured and has data
  ansible.builtin.import_tasks: preflight.yml
  tags: [replication_configure, replication_run]
- name: Configure replication on the member
  ansible.builtin.import_tasks: configure.yml
  tags: [replication_configure]
- name: Create replication slots on a member with data
  ansible.builtin.import_tasks: slots.yml
  when: "'data' in __replication_there.stdout_lines"
  tags: [replication_configure]
# In check mode, this needs a host that already has PostgreSQL.
- name: Build a standby on a member without data
  ansible.builtin.import_tasks: standby.yml
  when: not ansible_check_mode or 'config' in __replication_there.stdout_lines
  tags: [replication_run]
- name: Create replication slots on the new standby
  ansible.builtin.import_tasks: slots.yml
  when: "'data' not in __replication_there.stdout_lines"
  tags: [replication_run]
- name: Wait until the member is the primary or streams from it
  ansible.builtin.import_tasks: check.yml
  when: not ansible_check_mode
  tags: [replication_run]
