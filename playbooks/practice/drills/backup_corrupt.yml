---
# One byte changes in the newest full backup of repository 1 while clients write. Expected: the verification names this backup, and a
# restore from it is refused. A restore from repository 2 has every row. The next full backup repairs repository 1. Clients can write all
# the time.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml
  vars:
    drill_patience_seconds: 35

- name: Flip a byte in the newest full backup of repository 1
  ansible.builtin.import_playbook: ../../runbooks/backup_corrupt/inject.yml

- name: Repair the repository that has the corrupt backup
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    stanza: "{{ resilience_layout.stanza }}"
    repository: "{{ resilience_layout.repository_host }}"
    lab_repository_host: "{{ repository }}"
    lab_sabotaged_host: "{{ repository }}"
    lab_stanza: "{{ stanza }}"
    lab_database: "{{ (described.content | b64decode | from_json).gateway.database }}"
    lab_query: SELECT count(*) FROM resilience.drill_backup
  tasks:
    - name: Test restores from both repositories, and repair repository 1
      block:
        # A later incremental backup may not need the damaged page.
        - name: Restore the corrupt backup to a temporary server
          ansible.builtin.include_role: &scratch
            name: fraiseql.resilience.lab
            tasks_from: scratch_restore.yml
          vars:
            lab_repo: 1
            lab_backup: "{{ broken | first | default('') }}"
            broken: &broken >-
              {{ found.checks | selectattr('verdict', '==', 'failed') | selectattr('code', '==', 'backup_damaged')
              | selectattr('repo', '==', 1) | map(attribute='backup') | select('match', '[0-9]{8}-[0-9]{6}F$') }}

        - name: Store the result of restoring the corrupt backup in a variable
          ansible.builtin.set_fact:
            from_corrupt: "{{ lab_scratch }}"

        - name: Restore a backup of repository 2 to a temporary server
          ansible.builtin.include_role: *scratch
          vars:
            lab_repo: 2

        - name: Store the result of the restore from repository 2 in a variable
          ansible.builtin.set_fact:
            from_second: "{{ lab_scratch }}"

        - name: Repair repository 1 with a full backup
          fraiseql.resilience.pgbackrest_backup:
            stanza: "{{ stanza }}"
            repo: 1
            type: full
          delegate_to: "{{ repository }}"

        - name: Record when repository 1 had a new backup
          fraiseql.resilience.rto_timer:
            mark: new_backup

        - name: Restore the new backup of repository 1 to a temporary server
          ansible.builtin.include_role: *scratch
          vars:
            lab_repo: 1

        - name: Store the result of restoring the new backup in a variable
          ansible.builtin.set_fact:
            from_healed: "{{ lab_scratch }}"
      always:
        - name: Repair the backup file that the drill corrupted
          ansible.builtin.include_role:
            name: fraiseql.resilience.lab
            tasks_from: sabotage_undone.yml

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Judge the drill and sign its evidence
      ansible.builtin.include_tasks: ../../tasks/common/judge.yml
      vars:
        outage_expected: false
        failures_allowed: false
        required_phases: [t11]
        broken: *broken
        more_checks:
          - name: corruption_was_found_by_name
            verdict: "{{ 'passed' if broken | length > 0 else 'failed' }}"
            reason: "{{ found.checks | rejectattr('verdict', '==', 'passed') | map(attribute='name') | join(', ') or 'nothing was found' }}"
          - name: corrupt_backup_was_not_restored
            verdict: "{{ 'passed' if from_corrupt.rc != 0 and from_corrupt.stderr | lower is search('checksum|corrupt|decrypt|zst error') else 'failed' }}"
            reason: "a restore from it ended with {{ from_corrupt.rc }}: {{ from_corrupt.stderr | trim | split('\n') | first | default('nothing said') }}"
          - name: second_repository_gives_everything_back
            verdict: "{{ 'passed' if from_second.stdout | trim == '10000' else 'failed' }}"
            reason: "{{ from_second.stdout | trim or from_second.stderr | trim }} of 10000 rows came back from repository 2"
          - name: first_repository_is_healed
            verdict: "{{ 'passed' if from_healed.stdout | trim == '10000' else 'failed' }}"
            reason: "{{ from_healed.stdout | trim or from_healed.stderr | trim }} of 10000 rows came back from the new backup"
        not_tested:
          - "Points in time before the new backup, from the first repository"
          - "Damage in both repositories"
