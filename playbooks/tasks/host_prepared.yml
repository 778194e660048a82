---
# Included on a member before a restore. Sets up a new host, except its data. Needs: engine. Sets: new_host. Registers: descriptor.
- name: host_prepared | Check whether the host is already set up as a member
  ansible.builtin.include_tasks: host_new.yml

- name: host_prepared | Refuse a new host if Patroni manages the cluster
  fraiseql.resilience.require:
    that: not new_host or engine == 'manual'
    message: >-
      {{ inventory_hostname }} is a new host without a complete setup, and a restore does not set up new hosts if resilience_ha_engine is
      {{ engine }}
    next_step: >-
      remove {{ inventory_hostname }} from the inventory and run the restore again. Then add the host to the inventory again, and run the
      playbook site. If every member and the observer are new, restore with -e resilience_ha_engine=manual instead, then run the playbook site

- name: host_prepared | Read the host's Debian release
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", distribution]
  when: new_host

- name: host_prepared | Check that the setup replaces no files of other software
  ansible.builtin.include_tasks: host_surveyed.yml

- name: host_prepared | Mark the host's setup as incomplete
  ansible.builtin.include_tasks: host_begun.yml
  when: new_host and not ansible_check_mode

- name: host_prepared | Set up PostgreSQL without data on the new member
  ansible.builtin.include_role:
    name: "fraiseql.resilience.{{ part.role }}"
    tasks_from: "{{ part.tasks | default('main') }}"
  vars:
    postgresql_begin_allowed: false
  loop:
    - {role: postgresql, tasks: prepared}
    - {role: pgbackrest}
    - {role: replication, tasks: prepared}
    - {role: health}
  loop_control:
    loop_var: part
  when: new_host and not ansible_check_mode
