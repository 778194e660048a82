---
# Purpose, examples and inputs: detect.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Collect facts about the cluster from all observers
  hosts:
    - "resilience_observers_{{ resilience_cluster | default('') }}"
    - "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Detect the cluster's problem, or report why the observer cannot
      block:
        - name: Find the runbook that matches the cluster's state
          fraiseql.resilience.detection_info:
            within: "{{ resilience_detection_within | default(omit) }}"
            directory: "{{ resilience_runbook_directory | default(omit) }}"
            severity: "{{ resilience_severity | default(omit) }}"
            severity_reason: "{{ resilience_severity_reason | default(omit) }}"
            budget_burn: "{{ resilience_budget_burn | default(omit) }}"
          register: detected
      rescue:
        - name: Report why the observer cannot collect facts about the cluster
          ansible.builtin.debug:
            var: detected.msg

- name: Show the cluster's problem and the matching runbook
  hosts: localhost
  gather_facts: false
  vars:
    observers: "{{ (resilience_layout.observers + [resilience_layout.observer]) | unique }}"
    told: "{{ observers | map('extract', hostvars) | selectattr('detected', 'defined') | map(attribute='detected') }}"
    # If one observer cannot reach a host, another observer may. One on a new host cannot ask the members.
    views: "{{ told | selectattr('screen', 'defined') | sort(attribute='blind') }}"
    seen: "{{ (views | rejectattr('blind') | selectattr('members_seen') + views) | first | default({}) }}"
    detection: "{{ dict(seen) | dict2items | rejectattr('key', 'in', ['changed', 'failed', 'screen', 'msg', 'warnings']) | items2dict }}"
  tasks:
    - name: Write the detected problem to a file
      ansible.builtin.copy:
        content: "{{ detection | to_nice_json }}\n"
        # A relative path starts at the user's working directory, not at the playbook's folder. A job of AWX may have another PWD, or
        # none.
        dest: "{{ resilience_detection_file | ansible.builtin.realpath }}"
        mode: "0644"
      # This task does not need root on the control node, and the user may not be allowed to become root there.
      vars:
        ansible_become: false
      when: resilience_detection_file is defined and detection | length > 0

    - name: Pass the detected problem to the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_detection: "{{ detection }}"

    - name: Show the cluster's problem and the matching runbook
      fraiseql.resilience.detection_info:
        shown: "{{ seen.screen }}"
      when: seen.screen is defined

    - name: Check that at least one observer could read the cluster's state
      fraiseql.resilience.require:
        that: detection | length > 0 and not detection.blind
        message: >-
          No observer could read the cluster's state, so the problem is unknown: {{ reasons | join('; ') | default('no observer can be reached', true) }}
        next_step: >-
          check the connections from this machine to the observers, and from the observers to the members, then run this command again. If the
          observer is lost for good, replace it: give a new host its name and address, and run the playbook site
        next_variables: {}
      vars:
        reasons: "{{ detection.unseen | default(told | selectattr('msg', 'defined') | map(attribute='msg') | list) }}"

    - name: Check the requested severity and its reason
      ansible.builtin.assert:
        that: seen.error is not defined
        fail_msg: "{{ seen.msg | default('') }}"
        quiet: true

    - name: Show the severity and the likeliest runbook
      ansible.builtin.debug:
        msg:
          - "Severity: {{ detection.severity or 'none' }}"
          - "{{ 'Likeliest runbook: ' ~ detection.ranked[0].runbook if detection.recognised else 'No runbook fits. Verdict: ' ~ detection.verdict }}"
          - "{{ 'Next: ' ~ detection.next_command if detection.next_command | default('') else '' }}"
      register: result_lines
