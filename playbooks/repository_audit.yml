---
# Purpose, examples and inputs: repository_audit.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Audit the bucket
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster

    - name: Read which WAL segment the primary writes
      ansible.builtin.include_tasks: tasks/runbook/run_sql.yml
      vars:
        member: "{{ cluster.primary }}"
        statement: SELECT pg_walfile_name(pg_current_wal_lsn())
        reads: true
      when: cluster.primary is not none

    - name: Read the recovery window of the repositories or report the error
      ignore_unreachable: true
      block:
        - name: Read the recovery window of the repositories
          fraiseql.resilience.recovery_window_info:
            stanza: "{{ resilience_layout.stanza }}"
          delegate_to: "{{ resilience_layout.reader }}"
          register: window
      rescue:
        - name: Report why the repositories cannot be read
          ansible.builtin.debug:
            var: window.msg

    - name: Audit the bucket
      ansible.builtin.include_tasks: tasks/repository_audit/audit_bucket.yml
      vars:
        audit_window: "{{ window }}"
        audit_segment: "{{ member_sql.stdout if cluster.primary else '' }}"

    - name: Show the results of the bucket's audit
      ansible.builtin.debug:
        var: audit.checks

    - name: Show the verdict of the audit
      ansible.builtin.debug:
        msg: "Verdict: {{ audit.verdict }}, from {{ audit.checks | length }} checks of the bucket"
      register: result_lines

    - name: Check that the bucket passed the audit
      fraiseql.resilience.require:
        that: audit.verdict == 'passed'
        message: >-
          The bucket of repository {{ audited.repo }} did not pass the audit (verdict {{ audit.verdict }}). {% for one in audit.checks
          if one.verdict != 'passed' %}{{ one.name }} is {{ one.verdict }}: {{ one.reason }}. {% endfor %}
        next_step: read docs/how-to/repositories.md, which explains each check
