---
# Purpose, examples and inputs: backup.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Check the requested type and repository of the backup
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Check that the backup type and the repository number are valid
      fraiseql.resilience.require:
        that:
          - resilience_backup_type | default('incr') in ['full', 'diff', 'incr']
          - (resilience_backup_repo | default(1) | string) is match('[1-9][0-9]*$')
        message: >-
          resilience_backup_type must be full, diff or incr, and resilience_backup_repo must be the number of a repository. Given:
          {{ resilience_backup_type | default('incr') }}, {{ resilience_backup_repo | default(1) }}

- name: Find the host that writes backups
  ansible.builtin.import_playbook: plays/backup_host.yml

- name: Take a backup of the cluster
  hosts: "{{ hostvars.localhost.backing_up | default([]) }}"
  gather_facts: false
  vars:
    backup_instance: "{{ resilience_backup_repo | default(1) }}-{{ resilience_backup_type | default('incr') }}"
    backup_program: /usr/local/lib/fraiseql-resilience/backup
  tasks:
    - name: Start the backup
      ansible.builtin.command:
        argv: "{{ [backup_program, 'ask', backup_instance] + (['--check'] if ansible_check_mode else []) }}"
      register: asked
      changed_when: not ansible_check_mode and asked.rc == 0
      failed_when: false
      check_mode: false

    - name: Check that the backup started
      fraiseql.resilience.require:
        that: asked.rc | default(1) == 0
        message: "No backup was started: {{ error.problem | default(asked.stderr | default(asked.msg, true)) }}"
        next_step: "{{ error.next_step | default(omit) }}"
        next_variables: "{{ error.next_variables | default(omit) }}"
      vars:
        error: "{{ asked.stderr | from_json if asked.stderr | default('') is match('{') else {} }}"

    - name: Show which backup would be taken
      ansible.builtin.debug:
        msg: >-
          Repository {{ resilience_backup_repo | default(1) }}: a backup of type {{ (asked.stdout | from_json).would_take }},
          after {{ (asked.stdout | from_json).last | default('none', true) }}
      register: result_lines
      when: ansible_check_mode

    - name: Wait until the backup ends
      ansible.builtin.include_tasks: tasks/backup/await_backup.yml
      vars:
        backup_token: "{{ (asked.stdout | from_json).asked }}"
      when: not ansible_check_mode

    - name: Pass the backup's result to the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_backup: "{{ backup_line }}"
      when: not ansible_check_mode

    - name: Check that the backup passed all checks
      fraiseql.resilience.require:
        that: (backup_line | default({}, true)).verdict | default('') == 'passed'
        message: >-
          {% if backup_line %}The backup did not pass all checks (verdict {{ backup_line.verdict }}): {{ backup_line.checks |
          rejectattr('verdict', 'eq', 'passed') | map(attribute='reason') | join('; ') }}{% else %}The backup left no result: its
          service resilience-backup@{{ backup_instance }} was killed, or did not start.{% endif %}
        next_step: "{{ (backup_line | default({}, true)).next_step | default(omit, true) }}"
        next_shell: journalctl --no-pager --lines 50 --unit resilience-backup@{{ backup_instance }}
        next_variables: {}
        changed: true
      when: not ansible_check_mode

    - name: Show that the backup has passed
      ansible.builtin.debug:
        msg: >-
          Verdict: passed, for the {{ backup_line.type }} backup {{ backup_line.label }} of {{ resilience_cluster }} in repository
          {{ backup_line.repo }}. It took {{ backup_line.seconds | round(1) }} s
      register: result_lines
      when: not ansible_check_mode
