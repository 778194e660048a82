---
# Purpose, examples and inputs: runbook.meta.yml
- name: List, show, check or run a runbook
  hosts: localhost
  gather_facts: false
  vars:
    given: "{{ resilience_runbook_mode | default('listed') }}"
    wanted: "{{ 'shown' if given == 'listed' and resilience_runbook | default('', true) else given }}"
    # Only state=run changes hosts, so only state=run needs resilience_confirm.
    confirmation: "{{ resilience_confirm | default('') if wanted == 'run' else resilience_cluster | default('') }}"
  tasks:
    - name: Check the cluster's name and resilience_confirm
      fraiseql.resilience.confirmation:
        cluster: "{{ resilience_cluster | default(omit) }}"
        confirmation: "{{ confirmation | default(omit, true) }}"
      when: wanted in ['checked', 'run']

    - name: List, show, check or run the runbook
      fraiseql.resilience.runbook:
        state: "{{ wanted }}"
        runbook: "{{ resilience_runbook | default(omit) }}"
        directory: "{{ resilience_runbook_directory | default(omit) }}"
        cluster: "{{ resilience_cluster | default(omit) }}"
        parameters: "{{ resilience_runbook_parameters | default({}) }}"
        answers: "{{ resilience_runbook_answers | default({}) }}"
        way: "{{ 'hand' if resilience_runbook_by_hand | default(false) | bool else 'ansible' }}"
        overdue: "{{ resilience_runbook_overdue | default('warn') }}"
        anew: "{{ resilience_runbook_anew | default(false) }}"
        evidence_directory: "{{ resilience_evidence_directory | default('evidence') }}"
      register: told

    - name: Copy the evidence to the repository host
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml
      when: wanted == 'run'

    - name: Pass the runbook's result to the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_runbook_result: "{{ told | ansible.builtin.dict2items | selectattr('key', 'in', handed) | ansible.builtin.items2dict }}"
      vars:
        handed: [runbook, verdict, end, waits_for, steps, path, way, would_do, stops]

    - name: Check that the runbook passed
      fraiseql.resilience.require:
        that: told.verdict == 'passed'
        message: "{{ told.msg }}"
        codes: "{{ ['waits_for_person'] if told.waits_for else [] }}"
        next_step: "{{ 'run the playbook of the failed step by itself. It says how to go on' if told.failed_playbook | default(none) else omit }}"
        next_playbook: "{{ told.failed_playbook | default(omit, true) }}"
        changed: true
      when: told.verdict is defined

    - name: Show how the runbook has ended
      ansible.builtin.debug:
        msg: "{{ told.msg }}"
      register: result_lines
      when: told.verdict is defined
