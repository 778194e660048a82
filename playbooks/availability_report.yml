---
# Purpose, examples and inputs: availability_report.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Read which outages the observers recorded
  hosts: "resilience_observers_{{ resilience_cluster | default('') }}"
  gather_facts: false
  # The report names the hosts that cannot be reached.
  ignore_unreachable: true
  tasks:
    - name: Read the observer's availability record or report the error
      block:
        - name: Read the observer's availability record
          fraiseql.resilience.availability_record:
            month: "{{ resilience_report_month | default(omit) }}"
          register: record
      rescue:
        - name: Report why the availability record cannot be read
          ansible.builtin.debug:
            var: record.msg

- name: Create the availability report
  hosts: localhost
  gather_facts: false
  vars:
    observers: "{{ resilience_layout.observers }}"
    records: >-
      {%- set found = {} -%}
      {%- for host in observers -%}{%- set _ = found.update({host: hostvars[host].record | default({})}) -%}{%- endfor -%}
      {{ found }}
  tasks:
    - name: Read the evidence of earlier operations
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml
      vars:
        copies_state: read
        copies_operations: ["*"]

    - name: Write the availability report
      fraiseql.resilience.availability_report:
        name: "{{ resilience_cluster }}"
        month: "{{ resilience_report_month | default(omit) }}"
        records: "{{ records }}"
        objectives: "{{ resilience_layout.objectives }}"
        evidence: "{{ resilience_evidence_directory | default('evidence') }}"
        directory: "{{ resilience_report_directory | default('reports') }}"
      register: report

    - name: Pass the availability report to the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_availability_report: "{{ {'verdict': report.verdict, 'html': report.html, 'json': report.json} }}"

    - name: Show the availability report
      ansible.builtin.debug:
        msg: "{{ ['Verdict: ' ~ report.verdict] + report.checks | map(attribute='reason') + ['Page: ' ~ report.html] }}"
      register: result_lines
