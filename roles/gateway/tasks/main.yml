---
- name: Check the variables of the gateway
  ansible.builtin.import_tasks: preflight.yml
  tags: [gateway_configure]
- name: Install HAProxy and PgBouncer
  ansible.builtin.import_tasks: install.yml
  tags: [gateway_install]
- name: Configure HAProxy and PgBouncer
  ansible.builtin.import_tasks: configure.yml
  tags: [gateway_configure]
- name: Start HAProxy and PgBouncer
  ansible.builtin.import_tasks: run.yml
  tags: [gateway_run]
# The playbook configure could not undo this.
- name: Share an address between the gateways, or stop sharing it
  ansible.builtin.include_tasks:
    file: virtual_address.yml
    apply:
      tags: [gateway_run]
  when: __resilience_restarts_here | default(true)
  tags: [gateway_run]

- name: Wait until the gateway reaches the primary
  ansible.builtin.import_tasks: check.yml
  tags: [gateway_run]
