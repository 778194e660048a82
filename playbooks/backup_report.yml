---
# Purpose, examples and inputs: backup_report.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Read the records of the hosts that take backups
  hosts: "resilience_backups_{{ resilience_cluster | default('') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Read the records of backups and verifications
      fraiseql.resilience.backup_report:
        state: read
        stanza: "{{ resilience_layout.stanza }}"
      register: backup_records

- name: Create the backup report
  hosts: "{{ hostvars.localhost.resilience_layout.reader | default([]) }}"
  gather_facts: false
  tasks:
    - name: Read the recovery window of the repositories or report the error
      block:
        - name: Read the recovery window of the repositories
          fraiseql.resilience.recovery_window_info:
            stanza: "{{ resilience_layout.stanza }}"
            read_wal: false
          register: window
      rescue:
        - name: Report why the repositories cannot be read
          ansible.builtin.debug:
            var: window.msg

    - name: Write the backup report
      fraiseql.resilience.backup_report:
        name: "{{ resilience_cluster }}"
        stanza: "{{ resilience_layout.stanza }}"
        month: "{{ resilience_report_month | default(omit) }}"
        repos: "{{ resilience_layout.repos }}"
        records: "{{ resilience_layout.backup_hosts | map('extract', hostvars, ['backup_records', 'records']) }}"
        objectives: "{{ resilience_layout.objectives }}"
        windows: "{{ window.windows | default(omit) }}"
        directory: "{{ resilience_report_directory | default('reports') }}"
      register: report

    - name: Keep the backup report for the result and the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_backup_report: "{{ {'verdict': report.verdict, 'html': report.html, 'json': report.json} }}"

    - name: Show the verdict of the backup report
      ansible.builtin.debug:
        msg: "{{ ['Verdict: ' ~ report.verdict] + reasons + ['Page: ' ~ report.html] }}"
      register: result_lines
      vars:
        reasons: "{{ report.checks | rejectattr('verdict', '==', 'passed') | map(attribute='reason') }}"
