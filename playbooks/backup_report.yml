---
# Purpose, examples and inputs: backup_report.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml
  vars:
    needed_functions: [repositories]

- name: Create the backup report
  hosts: "resilience_repositories_{{ resilience_cluster | default('') }}"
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

    - name: Read the list of repositories from the repository host
      ansible.builtin.slurp:
        src: /etc/fraiseql-resilience/repository.json
      register: descriptor

    - name: Write the backup report
      fraiseql.resilience.backup_report:
        name: "{{ resilience_cluster }}"
        stanza: "{{ resilience_layout.stanza }}"
        month: "{{ resilience_report_month | default(omit) }}"
        repos: "{{ (descriptor.content | b64decode | from_json).repos }}"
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
