---
# Included on a member before a restore. Sets up a new host, except its data. Needs: engine. Sets: new_host. Registers: setup_marks.
- name: restore | prepare_member | Check whether the host is already set up as a member
  ansible.builtin.include_tasks: ../new_host/detect_new_host.yml

- name: restore | prepare_member | Refuse a new host if an adopted Patroni manages the cluster
  fraiseql.resilience.require:
    that: not new_host or not resilience_host.settings.resilience_patroni_config
    message: >-
      {{ inventory_hostname }} is a new host without a complete setup, and a restore does not set up new hosts for an adopted Patroni
    next_step: >-
      remove {{ inventory_hostname }} from the inventory and run the restore again. Then add the host to the inventory again, and run the
      playbook site. If every member and the observer are new, restore with -e resilience_ha_engine=manual instead, then run the playbook site

- name: restore | prepare_member | Read the host's Debian release
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", distribution]
  when: new_host

- name: restore | prepare_member | Check that the setup replaces no files of other software
  ansible.builtin.include_tasks: ../new_host/survey_host.yml

- name: restore | prepare_member | Mark the host's setup as incomplete
  ansible.builtin.include_tasks: ../new_host/mark_incomplete.yml
  when: new_host and not ansible_check_mode

- name: restore | prepare_member | Set up PostgreSQL without data on the new member
  ansible.builtin.include_role:
    name: "fraiseql.resilience.{{ part.role }}"
    tasks_from: "{{ part.tasks | default('main') }}"
  vars:
    postgresql_begin_allowed: false
    resilience_ha_engine: "{{ engine }}"
  loop:
    - {role: postgresql, tasks: prepared}
    - {role: pgbackrest}
    - {role: "{{ 'patroni' if engine == 'patroni' else 'replication' }}", tasks: prepared}
    - {role: health}
  loop_control:
    loop_var: part
  when: new_host and not ansible_check_mode
