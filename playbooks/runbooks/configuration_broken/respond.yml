---
# Repair the configuration of each member: reset wrong settings of ALTER SYSTEM, and restore the files of the role postgresql. The server
# reloads both without a restart. Errors in other files must be corrected by the people who maintain these files.
#
#   ansible-playbook fraiseql.resilience.runbooks.configuration_broken.respond -e resilience_cluster=orders --check --diff  # the plan
#   ansible-playbook fraiseql.resilience.runbooks.configuration_broken.respond -e resilience_cluster=orders -e resilience_confirm=orders
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: configuration_broken

# If a member cannot be reached, the other members are still repaired.
- name: Repair each member's PostgreSQL configuration
  hosts: "resilience_members_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    seen: "{{ configured[inventory_hostname] }}"
    resettable: "{{ seen.wrong | selectattr('known') | selectattr('file', 'search', '/postgresql[.]auto[.]conf$') }}"
    to_reset: "{{ resettable | map(attribute='name') | unique }}"
    to_write: "{{ seen.wrong | selectattr('file', 'in', [seen.directory ~ '/conf.d/resilience.conf', seen.directory ~ '/pg_hba.conf']) }}"
    elsewhere: "{{ seen.wrong | difference(to_write) | difference(resettable) }}"
  tasks:
    # Without this, the host would put the earlier file back at the deadline of that change.
    - name: Undo an interrupted configuration change
      fraiseql.resilience.configuration:
        state: returned

    - name: Find PostgreSQL's invalid settings on the member
      ansible.builtin.include_tasks: tasks/look.yml
      vars:
        member: "{{ inventory_hostname }}"

    - name: Add the invalid settings to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: "configuration-{{ inventory_hostname }}.json"
        content: "{{ seen }}"

    - name: Check that the runbook can repair the invalid settings
      fraiseql.resilience.require:
        that: elsewhere | length == 0
        message: >-
          PostgreSQL on {{ inventory_hostname }} cannot use these lines of its configuration, and only their author knows the correct
          values: {% for one in elsewhere %}{{ one.file }}, line {{ one.line }}: {{ one.error }}{{ '; ' if not loop.last }}{% endfor %}
        next_step: >-
          correct or remove these lines, then run this command again. If replication.conf is wrong, run the playbook site, which writes
          this file again

    - name: Show the plan to repair the member's configuration
      ansible.builtin.debug:
        msg: >-
          On {{ inventory_hostname }}, {{ seen.wrong | length }} lines are wrong. {{ to_reset | length }} settings would be reset
          ({{ to_reset | join(', ') | default('none', true) }}), and {{ to_write | map(attribute='file') | unique | join(', ')
          | default('no file', true) }} would be written again, for {{ to_write | length }} lines
      when: ansible_check_mode

    - name: Reset invalid settings of ALTER SYSTEM
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ inventory_hostname }}"
        statement: ALTER SYSTEM RESET "{{ setting }}"
      loop: "{{ to_reset }}"
      loop_control:
        loop_var: setting
      when: not ansible_check_mode

    - name: Replace invalid configuration files
      when: to_write | length > 0
      block:
        - name: Read the host's Debian release
          ansible.builtin.setup:
            gather_subset: ["!all", "!min", distribution]

        - name: Write PostgreSQL's configuration files from the inventory
          ansible.builtin.include_role:
            name: fraiseql.resilience.postgresql
            tasks_from: configure.yml
          vars:
            postgresql_begin_allowed: false

    - name: Reload PostgreSQL to use the repaired configuration
      ansible.builtin.meta: flush_handlers

    - name: Reload PostgreSQL to use the repaired configuration
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ inventory_hostname }}"
        statement: SELECT pg_reload_conf()
      when: not ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: configuration_broken
