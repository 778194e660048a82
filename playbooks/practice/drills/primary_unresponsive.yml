---
# The primary runs but does not answer. resilience_drill_primary_fault chooses why: its host is isolated (the default) or frozen, its
# PostgreSQL is stopped, or its storage is frozen or full (storage_frozen, storage_full). Expected: the old primary is fenced before a
# standby is promoted, no acknowledged row is lost, and the old primary returns as a standby.
#
# With resilience_drill_behind_seconds and the protection async, no other host receives the primary's WAL for this time before the fault.
# Expected then: the lost rows are counted, named and kept.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml

- name: Make the primary unresponsive
  ansible.builtin.import_playbook: ../../runbooks/primary_unresponsive/inject.yml

- name: Fail over to a standby
  ansible.builtin.import_playbook: ../../failover.yml

- name: End the fault, and bring its hosts back
  ansible.builtin.import_playbook: ../recover_hosts.yml

- name: Read which members are primary after the fault
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: returned

- name: Rejoin the missing members
  ansible.builtin.import_playbook: ../../rejoin.yml

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Judge the drill and sign its evidence
      ansible.builtin.include_tasks: ../tasks/judge_drill.yml
      vars:
        outage_expected: true
        failures_allowed: true
        required_phases: "{{ ['t3', 't9', 't10', 't11'] + (['t4'] if by_us else []) }}"
        drill_checks: "{{ [one_primary] + ([rows_kept] if resilience_drill_behind_seconds | default(0) | int > 0 else []) }}"
        one_primary:
          name: one_primary_after_the_return
          verdict: "{{ 'passed' if primaries == [cluster.primary] else 'failed' }}"
          reason: "after {{ lost_primary }} had returned, {{ primaries | join(' and ') or 'no member' }} accepted writes"
        rows_kept:
          name: lost_rows_are_kept
          verdict: "{{ 'passed' if kept_rows | int >= account.probe.rpo.transactions | default(0, true) else 'failed' }}"
          reason: >-
            {{ account.probe.rpo.transactions }} transactions were lost. rows.jsonl on {{ lost_primary }} contains {{ kept_rows }} rows that
            only this member had
        kept_rows: "{{ hostvars.localhost.set_aside.rows[lost_primary] | default(0) }}"
        primaries: "{{ returned.members | selectattr('standing', '==', 'primary') | map(attribute='name') }}"
        drill_not_tested:
          - >-
            What else keeps a primary from serving: {{ ['isolated', 'frozen', 'stopped', 'storage_frozen', 'storage_full']
            | difference([resilience_drill_primary_fault | default('isolated')]) | join(', ') }}
          - "Clients beside the isolated primary that bypass the gateway"
