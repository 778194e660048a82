---
# Included on the observer as the last tasks of every operation. Collects and judges the clients' results, and signs and seals the
# evidence.
# Needs: outage_expected, failures_allowed, required_phases, not_tested. May have: cut, more_checks, outage_watched,
# deadlines, probe_name, failover_archive, resilience_accept_loss.
- name: common | judge | Wait until every probe client writes
  fraiseql.resilience.recovery_probe:
    name: "{{ probe_name | default(omit) }}"
    state: recovered_awaited
    since_ns: "{{ resilience_probe.clock.monotonic_ns }}"
    timeout: 180

- name: common | judge | Compare the observer's clock with the control node's again
  fraiseql.resilience.rto_timer:
    sync_with: observer

- name: common | judge | Check that no acknowledged row is missing in the cluster
  fraiseql.resilience.recovery_probe:
    name: "{{ probe_name | default(omit) }}"
    state: collected
    cut: "{{ cut | default(omit, true) }}"
  register: account

- name: common | judge | Add the probe clients' transactions to the evidence
  fraiseql.resilience.evidence:
    state: added
    name: ledger.jsonl
    src: "{{ account.ledger }}"
    remote_src: true
  register: kept

- name: common | judge | Add the list of lost rows to the evidence
  fraiseql.resilience.evidence:
    state: added
    name: lost_rows.jsonl
    src: "{{ account.lost_rows }}"
    remote_src: true
  when: account.lost_rows is defined

- name: common | judge | Add the requests to the application to the evidence
  fraiseql.resilience.evidence:
    state: added
    name: api_requests.jsonl
    src: "{{ account.api_ledger }}"
    remote_src: true
  when: account.api_ledger is defined

- name: common | judge | Compare the recovery with the cluster's RTO and RPO
  fraiseql.resilience.recovery_objectives_info:
    account: "{{ account }}"
    marks: "{{ kept.marks }}"
    objectives: "{{ resilience_layout.objectives }}"
    outage_watched: "{{ outage_watched | default(true) }}"
    outage_expected: "{{ outage_expected }}"
    failures_allowed: "{{ failures_allowed }}"
    required: "{{ required_phases }}"
    deadlines: "{{ deadlines | default(omit) }}"
    accepted_loss: "{{ resilience_accept_loss | default(omit, true) }}"
    checks: >-
      {{ more_checks | default([]) + failover_archive.promotion | default([])
         + (unfenced if fence_unproven | default([]) | length > 0 else []) }}
  vars:
    ansible_become: false
    unfenced:
      - name: old_primary_is_fenced
        verdict: unknown
        reason: >-
          {{ fence_unproven | default([]) | join(' and ') }} may have acknowledged rows after the promotion: it was not fenced,
          and this was accepted before ({{ resilience_accept_unfenced | default('') }})
  delegate_to: localhost
  register: judged

- name: common | judge | Keep the checks of a failover from later operations of the same run
  ansible.builtin.set_fact:
    failover_archive: "{{ failover_archive | combine({'promotion': []}) }}"
  when: failover_archive.promotion is defined

- name: common | judge | Read the version of pgBackRest
  fraiseql.resilience.shell_info:
    argv: [pgbackrest, version]
  delegate_to: "{{ cluster.primary }}"
  register: backrest

- name: common | judge | Sign the evidence of the operation
  fraiseql.resilience.evidence:
    state: sealed
    judged: "{{ judged }}"
    report:
      not_tested: "{{ not_tested + (drill_plan.assumed | default([]) if outage_expected else []) }}"
      versions: >-
        {{ {'postgresql': cluster.members | map(attribute='version') | select | unique | join(', '),
            'pgbackrest': backrest.stdout | split | last}
           | combine({'patroni': cluster.patroni.version} if cluster.patroni else {}) }}
  register: sealed

- name: common | judge | Record that the rows of a rejoin have a verdict
  ansible.builtin.import_tasks: ../rejoin/mark_rows_reported.yml

- name: common | judge | Copy the evidence to the repository host
  ansible.builtin.import_tasks: copy_evidence.yml
  vars:
    # The dashboard also shows earlier operations.
    copies_operations: "{{ ['*'] if resilience_layout.monitoring else [] }}"

# A successful recovery must not fail because the dashboard cannot show it.
- name: common | judge | Show the operation's result on the dashboard
  when: resilience_layout.monitoring
  block:
    - name: common | judge | Write the operation's result for the dashboard
      fraiseql.resilience.files:
        files:
          - dest: "{{ resilience_host.settings.backup_metrics_directory }}/resilience_operations.prom"
            content: "{{ lookup('fraiseql.resilience.operation_metrics', evidence, cluster=resilience_cluster) }}"
            # Like all files in this directory, it belongs to the user of the node exporter.
            owner: prometheus
            group: prometheus
            mode: "0644"
      vars:
        evidence: "{{ resilience_evidence_directory | default('evidence') }}"
      register: page_told
  rescue:
    - name: common | judge | Report why the dashboard does not show the operation's result
      ansible.builtin.debug:
        var: page_told.msg

- name: common | judge | Check that the operation passed all checks
  fraiseql.resilience.require:
    that: sealed.verdict == 'passed'
    message: >-
      The operation has ended, but did not pass all checks (verdict {{ sealed.verdict }}): {{ judged.checks |
      rejectattr('verdict', '==', 'passed') | map(attribute='reason') | unique | join('; ') }}. Evidence: {{ sealed.path }}
    changed: true
