---
# The primary's region is lost with its standby, its repository and pg_receivewal. Expected: the other region takes over with the WAL
# that it has, and the missing rows are counted. When the lost region returns, its own rows are kept, its members follow again, and the
# primary returns to it without a failed transaction.
#
# resilience_drill_region_fault is cut (the default) or killed. Before the fault, the other region lags by
# resilience_drill_region_behind_seconds and by resilience_drill_region_behind_segments of WAL.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml

- name: Cut off the primary's region
  ansible.builtin.import_playbook: ../../runbooks/region_lost/inject.yml

- name: Fail over to the other region
  ansible.builtin.import_playbook: ../../failover.yml

- name: End the fault, and bring its hosts back
  ansible.builtin.import_playbook: ../recover_hosts.yml

- name: Rejoin the missing members
  ansible.builtin.import_playbook: ../../rejoin.yml

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Judge the drill and sign its evidence
      ansible.builtin.include_tasks: ../tasks/judge_drill.yml
      vars:
        rows_kept: "{{ hostvars.localhost.set_aside.rows[lost_primary] | default(0) }}"
        outage_expected: true
        failures_allowed: true
        required_phases: "{{ ['t3', 't9', 't10', 't11'] + (['t4'] if by_us else []) }}"
        drill_checks:
          - name: lost_rows_are_kept
            verdict: "{{ 'passed' if rows_kept | int >= account.probe.rpo.transactions | default(0, true) else 'failed' }}"
            reason: >-
              {{ rows_kept }} rows that only the lost region had stand in rows.jsonl on {{ lost_primary }}, of
              {{ account.probe.rpo.transactions }} lost transactions
        drill_not_tested:
          - "Clients in the lost region that bypass the gateway"
          - "The loss of the object store together with the region, or the loss of both regions"

- name: Move the primary back to its region
  ansible.builtin.import_playbook: ../../failback.yml
