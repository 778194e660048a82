---
# Purpose, examples and inputs: controls.meta.yml
- name: Check that the cluster is healthy, and start the probe clients
  ansible.builtin.import_playbook: practice/drills/begin.yml
  vars:
    resilience_scenario: sample
    drill_patience_seconds: 35

- name: Check that the cluster belongs to a lab
  ansible.builtin.import_playbook: runbooks/lab_only.yml

- name: Create a signed report that a later test changes on purpose
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Sign the report that a later test changes on purpose
      ansible.builtin.include_tasks: tasks/common/judge.yml
      vars:
        outage_expected: false
        failures_allowed: false
        required_phases: []
        not_tested: [All parts of the cluster except the probe]

    - name: Store the path of the signed report in a variable
      ansible.builtin.set_fact:
        control_sample: "{{ sealed.path }}"

- name: Check that the fault injection is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: controls
    needed_functions: [repositories]

- name: Inject faults to test whether the checks find them
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    stanza: "{{ resilience_layout.stanza }}"
    repository: "{{ resilience_layout.repository_host }}"
    receiver: "{{ resilience_layout.receivers | map(attribute='name') | join }}"
    # found: fields of the check that must find the fault. names: a pattern for what its reason must name.
    controls:
      wal_gap: {host: "{{ repository }}", look: window, found: {repo: 1, code: wal_gap}, names: "[0-9A-F]{24}"}
      wal_byte: {host: "{{ repository }}", look: files, found: {repo: 1, code: wal_damaged}}
      backup_byte: {host: "{{ repository }}", look: files, found: {repo: 1, code: backup_damaged}}
      backup_without_wal: {host: "{{ repository }}", look: window, found: {repo: 1, code: wal_gap}, names: "[0-9A-F]{24}"}
      foreign_history: {host: "{{ repository }}", look: window, found: {repo: 1, code: timeline_foreign}, names: 00000063.history}
      wrong_key: {host: "{{ repository }}", look: window, found: {repo: 2}}
      stale_repository: {host: "{{ cluster.primary }}", look: cluster, found: {name: archiver_failing}, names: "{{ cluster.primary }}"}
      receiver_paused: {host: "{{ repository }}", look: cluster, found: {name: receiver_away}, names: "{{ receiver }}"}
      target_past_the_end: {host: "", look: target, found: {name: target}}
      cancelled_wait: {host: "", look: cancelled_wait, found: {name: acknowledged_safely}}
      probe_stopped: {host: "", look: probe_stopped, found: {name: ledger_whole}}
      evidence_edited: {host: "", look: evidence, found: {}, names: report.json}
  tasks:
    - name: Check that resilience_controls names only known faults
      fraiseql.resilience.require:
        that: wanted | difference(controls.keys()) | length == 0
        message: >-
          resilience_controls names faults that do not exist: {{ wanted | difference(controls.keys()) | join(', ') }}. Possible: {{ controls.keys() |
          join(', ') }}. No fault was injected
        changed: true
      vars: &wanted
        wanted: "{{ resilience_controls | default(controls.keys() | list) }}"

    - name: Check that commits wait for a standby, if a control cancels that wait
      fraiseql.resilience.require:
        that: "'cancelled_wait' not in wanted or resilience_layout.hosts[cluster.primary].quorum.needed > 0"
        message: >-
          The control cancelled_wait needs commits that wait for a standby, but no commit on {{ cluster.primary }} does. No fault was injected
        next_step: move the primary to its home region with the playbook failback, or name only other controls in resilience_controls
        changed: true
      vars: *wanted

    - name: Inject each fault and run the check that must find it
      ansible.builtin.include_tasks: practice/tasks/control.yml
      loop: "{{ wanted }}"
      loop_control:
        loop_var: control
      vars: *wanted

    # PostgreSQL retries failed archiving with the next segment, or after a minute. This statement writes the next segment.
    - name: Wait until WAL reaches every repository
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ stanza }}"
        state: checked
      delegate_to: "{{ cluster.primary }}"

    - name: Wait until the cluster is healthy
      fraiseql.resilience.cluster_info:
        healthy_within: 120
      register: cluster
      failed_when: cluster.verdict != 'passed'

    - name: Sign the evidence of the injected faults
      fraiseql.resilience.evidence:
        state: sealed
        report:
          checks: "{{ control_checks }}"
          not_tested:
            - "Faults that no control shows"
      register: sealed

    - name: Copy the evidence to the repository host
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml

    - name: Check that each injected fault was found
      fraiseql.resilience.require:
        that: sealed.verdict == 'passed'
        message: >-
          A check missed its injected fault, or reported it before the injection: {{ control_checks |
          rejectattr('verdict', '==', 'passed') | map(attribute='reason') | join('; ') }}. Evidence: {{ sealed.path }}
        changed: true

    - name: Show which check found which injected fault
      ansible.builtin.debug:
        msg: "{{ control_checks | map(attribute='reason') | list }}"
