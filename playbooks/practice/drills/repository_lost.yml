---
# The repository host is lost with its disks, and so are repository 1 and pg_receivewal. Expected: clients notice nothing, and the
# fault is detected. WAL still reaches repository 2, and the primary keeps it for repository 1. On a new host, repository 1 starts again
# with a full backup and without missing WAL. The report says that older backups are only in repository 2.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml
  vars:
    drill_patience_seconds: 35

- name: Kill the repository host and remove its disks
  ansible.builtin.import_playbook: ../../runbooks/repository_lost/inject.yml

- name: Create a new repository host
  ansible.builtin.import_playbook: ../start_hosts.yml

- name: Set up PostgreSQL, backups and monitoring on the new hosts
  ansible.builtin.import_playbook: ../../site.yml
  vars:
    resilience_site_trial: false

- name: Archive WAL to the new repository host
  ansible.builtin.import_playbook: ../../rejoin.yml

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    stanza: "{{ resilience_layout.stanza }}"
    repository: "{{ resilience_layout.repository_host }}"
  tasks:
    - name: Take a backup in repository 1
      ansible.builtin.include_tasks: ../../tasks/common/take_first_backup.yml

    - name: Read the recovery window of the repositories
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ stanza }}"
      delegate_to: "{{ repository }}"
      register: held_after

    - name: Judge the drill and sign its evidence
      ansible.builtin.include_tasks: ../../tasks/common/judge.yml
      vars:
        outage_expected: false
        failures_allowed: false
        required_phases: [t9, t10, t11]
        wrong: "{{ held_after.checks | rejectattr('verdict', '==', 'passed') }}"
        first: "{{ held_after.windows | selectattr('repo', '==', 1) | first | default({}) }}"
        second: "{{ held_after.windows | selectattr('repo', '==', 2) | first | default({}) }}"
        more_checks:
          - name: repository_loss_was_noticed
            verdict: "{{ 'passed' if missed.hazards | length > 0 else 'failed' }}"
            reason: "{{ missed.hazards | map(attribute='detail') | join('; ') }}"
          - name: second_repository_went_on
            verdict: "{{ 'passed' if meanwhile.timelines | selectattr('repo', '==', 2) | length > 0 else 'failed' }}"
            reason: "meanwhile, repository 2 got WAL up to {{ meanwhile.timelines | map(attribute='last_segment') | join(', ') }}"
          - name: both_repositories_are_whole
            verdict: "{{ wrong | map(attribute='verdict') | sort | first | default('passed') }}"
            reason: "{{ wrong | map(attribute='reason') | join('; ') or 'no WAL is missing in either repository' }}"
          - name: what_is_older_is_in_the_second_one
            verdict: "{{ 'passed' if second.from_time | default('~') <= first.from_time | default('') else 'failed' }}"
            reason: >-
              repository 1 begins at {{ first.from_time | default('no time') }}. Earlier times, from
              {{ second.from_time | default('no time') }} on, can only be restored from repository 2
        not_tested:
          - "The loss of the second repository together with the first"
          - "An outage so long that the primary's disk fills with WAL"
