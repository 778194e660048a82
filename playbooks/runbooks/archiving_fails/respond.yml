---
# Repair archiving on the primary: reset the archive settings of ALTER SYSTEM, which override the configuration files. Then check that a
# segment reaches every repository.
#
#   ansible-playbook fraiseql.resilience.runbooks.archiving_fails.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.archiving_fails.respond -e resilience_cluster=orders -e resilience_confirm=orders
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: archiving_fails

- name: Repair archiving on the primary
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: Read archive_command and where it was set
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ cluster.primary }}"
        reads: true
        statement: >-
          SELECT json_build_object(
          'settings', (SELECT json_agg(json_build_object('name', name, 'setting', setting, 'file', coalesce(sourcefile, '')))
          FROM pg_settings WHERE name IN ('archive_command', 'archive_library', 'archive_mode')),
          'archiver', (SELECT to_json(a) FROM pg_stat_archiver AS a))

    - name: Store the archiving settings in a variable
      ansible.builtin.set_fact:
        archiving: "{{ member_sql.stdout | from_json }}"

    - name: Add the archiving settings to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: archiving.json
        content: "{{ archiving }}"

    - name: Show the plan to repair archiving
      ansible.builtin.debug:
        msg: >-
          Settings of ALTER SYSTEM that would be reset on {{ cluster.primary }}: {{ diverted | join(', ') | default('nothing', true) }}; then a segment
          would have to reach every repository. Now: {{ archiving.settings | map(attribute='name') | zip(archiving.settings
          | map(attribute='setting')) | map('join', ' = ') | join('; ') }}
      when: ansible_check_mode

    - name: Reset archive_command to the configured value
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ cluster.primary }}"
        reads: false
      loop: "{{ diverted | map('regex_replace', '^', 'ALTER SYSTEM RESET ') + (['SELECT pg_reload_conf()'] if diverted else []) }}"
      loop_control:
        loop_var: statement
      when: not ansible_check_mode

    - name: Wait until a WAL segment reaches every repository
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_layout.stanza }}"
        state: checked
      delegate_to: "{{ cluster.primary }}"

    # pgBackRest sends later segments ahead, even while PostgreSQL cannot get past an earlier one.
    - name: Wait until PostgreSQL's archiver succeeds
      fraiseql.resilience.cluster_info:
        # PostgreSQL tries again after a minute.
        healthy_within: 90
        counted: [archiver_failing, no_primary, two_primaries, primary_replaced]
      register: afterwards
      when: not ansible_check_mode

    - name: Check that PostgreSQL's archiver succeeds
      fraiseql.resilience.require:
        that: afterwards.verdict == 'passed'
        message: "Archiving is not repaired: {{ afterwards.hazards | map(attribute='detail') | join('; ') }}"
        next_step: read the error of archive_command in PostgreSQL's log on {{ cluster.primary }}, correct its cause, then run this command again
        next_variables: {}
        changed: true
      when: not ansible_check_mode
  vars:
    # These settings take effect without a restart.
    diverted: >-
      {{ archiving.settings | selectattr('name', 'in', ['archive_command', 'archive_library'])
         | selectattr('file', 'search', '/postgresql[.]auto[.]conf$') | map(attribute='name') }}

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: archiving_fails
