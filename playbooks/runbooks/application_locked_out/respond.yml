---
# Restore pg_hba.conf on each member from the inventory. The current file is kept as evidence, and PostgreSQL reloads the new one without
# a restart. Settings of the role postgresql are restored in the same way.
#
#   ansible-playbook fraiseql.resilience.runbooks.application_locked_out.respond -e resilience_cluster=orders --check --diff  # the plan
#   ansible-playbook fraiseql.resilience.runbooks.application_locked_out.respond -e resilience_cluster=orders -e resilience_confirm=orders
#
# Lines that your site needs belong in postgresql_hba_entries. Lines that were added to the file by hand are lost, also those that lock
# out an application on purpose. The runbook asks about this first.
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: application_locked_out

# If a member cannot be reached, the other members are still repaired.
- name: Write pg_hba.conf from the inventory on every member
  hosts: "resilience_members_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    # Without this, the host would put the earlier file back at the deadline of that change.
    - name: Undo an interrupted configuration change
      fraiseql.resilience.configuration:
        state: returned

    - name: Read the rules in pg_hba.conf of the member
      ansible.builtin.include_tasks: tasks/look.yml
      vars:
        member: "{{ inventory_hostname }}"

    # PostgreSQL has read the file. The user postgres could put a link to a secret of root in its place.
    - name: Add pg_hba.conf to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: "pg_hba-{{ inventory_hostname }}.conf"
        content: "{{ rules[inventory_hostname].content }}"

    - name: Show the plan to restore pg_hba.conf
      ansible.builtin.debug:
        msg: >-
          {{ seen.file }} on {{ inventory_hostname }} has {{ seen.count }} rules, {{ seen.refusing | length }} of which reject a role (lines
          {{ seen.refusing | join(', ') | default('none', true) }}), and {{ seen.errors | length }} errors. The role
          postgresql would write the file again if it differs from the inventory
      vars:
        seen: "{{ rules[inventory_hostname] }}"
      when: ansible_check_mode

    - name: Read the host's Debian release
      ansible.builtin.setup:
        gather_subset: ["!all", "!min", distribution]

    - name: Write PostgreSQL's configuration files from the inventory
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: configure.yml
      vars:
        postgresql_begin_allowed: false

    - name: Reload PostgreSQL to use the restored pg_hba.conf
      ansible.builtin.meta: flush_handlers

    - name: Reload PostgreSQL even if pg_hba.conf did not change
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ inventory_hostname }}"
        statement: SELECT pg_reload_conf()
      when: not ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: application_locked_out
