---
# Purpose, examples and inputs: repository_restore.meta.yml
- name: Check that recovering the bucket is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: repository_restore

- name: Recover the bucket from older object versions
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    damaged:
      name: nothing_is_damaged
      verdict: "{{ 'unknown' if audit.damaged is none else 'passed' if audit.damaged == 0 else 'failed' }}"
      reason: "{{ audit.checks | selectattr('name', '==', 'history') | map(attribute='reason') | first }}"
    unchecked: {name: repository_was_checked, verdict: unknown, reason: pgBackRest reported nothing about the bucket}
  tasks:
    - name: Find the damaged objects of the bucket
      ansible.builtin.include_tasks: tasks/repository_audit/audit_bucket.yml

    - name: Check that resilience_repository_before is set
      fraiseql.resilience.require:
        that: resilience_repository_before | default('') | length > 0 or ansible_check_mode
        message: >-
          resilience_repository_before is not set. Found: {{ damaged.reason }}
        kind: input
        next_step: >-
          set resilience_repository_before to the time when the first object of the bucket was damaged{{ '' if audit.damaged_since else
          ', such as 2026-11-26 09:41:07+00' }}
        # Without a known time, a command would offer a wrong one.
        next_variables: "{{ {'resilience_repository_before': audit.damaged_since} if audit.damaged_since else omit }}"

    - name: Restore undamaged versions of the bucket's objects
      fraiseql.resilience.s3_repository_restore:
        endpoint: "{{ resilience_s3_address | default(audited.endpoint) }}"
        port: "{{ audited.port }}"
        region: "{{ audited.region }}"
        uri_style: "{{ audited.uri_style }}"
        ca_file: "{{ resilience_s3_ca_file | default('') }}"
        bucket: "{{ audited.bucket }}"
        path: "{{ audited.path }}"
        access_key: "{{ resilience_s3_owner_key }}"
        secret_key: "{{ resilience_s3_owner_secret }}"
        before: "{{ resilience_repository_before | default(omit, true) }}"
        hide_newer: "{{ resilience_repository_hide_newer | default(false) | bool }}"
        retention_days: "{{ resilience_layout.objectives.retention_days }}"
      delegate_to: localhost
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
        ansible_become: false
      register: brought_back
      changed_when: brought_back is changed and not ansible_check_mode

    - name: Show the plan to recover the bucket
      ansible.builtin.debug:
        msg: >-
          {{ brought_back.objects }} objects, {{ (brought_back.bytes / 1048576) | round(1) }} MB, would return to their versions
          from before {{ brought_back.before or 'now: nothing is damaged' }} ({{ brought_back.actions | to_json }}); found:
          {{ damaged.reason }}
      register: result_lines
      when: ansible_check_mode

    - name: Record when the bucket was recovered
      fraiseql.resilience.rto_timer:
        mark: repository_back
        detail: "{{ brought_back.objects }} objects have their versions from before {{ brought_back.before }} again"
      when: not ansible_check_mode

    - name: Check the bucket for damaged objects again
      ansible.builtin.include_tasks: tasks/repository_audit/audit_bucket.yml
      when: not ansible_check_mode

    - name: Read the recovery window of the repositories
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_layout.stanza }}"
      delegate_to: "{{ resilience_repository_reader | default(resilience_layout.reader) }}"
      register: window
      when: not ansible_check_mode

    - name: Store the results of the checks of the bucket in a variable
      ansible.builtin.set_fact:
        repository_checks: "{{ [damaged] + window.checks | selectattr('repo', '==', audited.repo) | list | default([unchecked], true) }}"
      when: not ansible_check_mode

    - name: Add the recovery of the bucket to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: repository_restore.json
        content: "{{ {'restored': brought_back, 'audit': audit} }}"
      when: not ansible_check_mode

    - name: Sign the evidence unless this run is part of a drill
      fraiseql.resilience.evidence:
        state: sealed
        report:
          checks: "{{ repository_checks }}"
          not_tested:
            - "Whether the stolen key still works at the store"
            - "Versions that the store itself lost, or that its owner deleted"
            - "A restore of a cluster from the recovered objects"
      register: sealed
      when: not ansible_check_mode and not hostvars.localhost.resilience_evidence.joined

    - name: Copy the evidence to the repository host
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml

    - name: Check that the backups and WAL of the bucket are complete
      fraiseql.resilience.require:
        that: wrong | length == 0
        message: >-
          The backups and WAL of the bucket are not complete: {{ wrong | map(attribute='reason') | join('; ') }}
        next_step: >-
          make sure that the S3 key with which the objects were damaged is revoked, then run this command again. If the same files are
          still missing, they were missing before the damage. Then take a full backup to the bucket with the playbook backup (-e
          resilience_backup_repo={{ audited.repo }} -e resilience_backup_type=full)
        next_variables: {}
        changed: true
      vars:
        wrong: "{{ repository_checks | rejectattr('verdict', '==', 'passed') }}"
      when: not ansible_check_mode
