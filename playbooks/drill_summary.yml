---
# Purpose, examples and inputs: drill_summary.meta.yml
- name: Summarise the drills of a series
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Read the evidence of earlier drills
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml
      vars:
        copies_state: read
        copies_operations: [drill]

    - name: Summarise the drills and keep the summary
      block:
        - name: Summarise the drills and check that each drill passed
          fraiseql.resilience.evidence:
            state: summarised
            cluster: "{{ resilience_cluster }}"
            directory: "{{ resilience_evidence_directory | default('evidence') }}"
            series: "{{ resilience_evidence_series }}"
            scenarios: "{{ resilience_scenarios | default([]) }}"
            repeat: "{{ resilience_repeat | default(1) | int }}"
          register: summary
      always:
        - name: Copy the evidence to the repository host
          ansible.builtin.import_tasks: tasks/common/copy_evidence.yml

    - name: Show the verdict on the drills
      ansible.builtin.debug:
        msg: ["Verdict: {{ summary.verdict }}, for {{ summary.rows | length }} drills", "Evidence: {{ summary.path }}"]
      register: result_lines
      when: not ansible_check_mode
