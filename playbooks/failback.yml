---
# Purpose, examples and inputs: failback.meta.yml
- name: Check that the failback is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: failback
    needed_functions: [gateways]

- name: Choose the home region of the primary
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Store the home region of the primary in a variable
      ansible.builtin.set_fact:
        resilience_candidate_region: "{{ resilience_home_region | default(hostvars[resilience_layout.backup_hosts | first].resilience_region) }}"
        failback_nested: "{{ resilience_evidence.joined }}"

- name: Rejoin the members that have returned
  ansible.builtin.import_playbook: rejoin.yml

- name: Check whether the primary is in its home region
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        # There is time: ask a member again if it took longer than a second to answer.
        healthy_within: 15
      register: cluster

    - name: Plan the move of the primary to its home region
      ansible.builtin.set_fact:
        switchover_needed: "{{ away and (ready | length > 0 or not ansible_check_mode) }}"
        resilience_candidate_region: "{{ home }}"
      vars: &home
        home: "{{ hostvars.localhost.resilience_candidate_region | string }}"
        away: "{{ hostvars[cluster.primary].resilience_region | string != home }}"
        ready: "{{ cluster.members | selectattr('region', '==', home) | rejectattr('receiving_from', 'none') }}"

    - name: Show the plan of the failback
      ansible.builtin.debug:
        msg: >-
          {{ cluster.primary ~ ' is already in region ' ~ home if not away
             else 'the primary would move from ' ~ cluster.primary ~ ' to region ' ~ home
                  ~ (', as soon as a member there follows' if ready | length == 0 else '') }}
      register: result_lines
      when: ansible_check_mode
      vars: *home

- name: Switch the primary over to its home region
  ansible.builtin.import_playbook: switchover.yml

- name: Take a backup, and check the result of the failback
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: End the failback here in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    - name: Take a backup on the new timeline
      ansible.builtin.include_tasks: tasks/common/take_first_backup.yml

    - name: Check that no client failed, and sign the evidence of the failback
      ansible.builtin.include_tasks: tasks/common/judge.yml
      when: switchover_needed and not hostvars.localhost.failback_nested
      vars:
        outage_expected: false
        failures_allowed: false
        more_checks: "{{ hostvars.localhost.set_aside.checks }}"
        required_phases: [t9, t10, t11]
        not_tested: >-
          {{ ["The outage and the lost rows of the region's loss: see the evidence of the failover"] + plan.not_tested | default([]) }}

    - name: Check that clients can write, and sign the evidence
      ansible.builtin.include_tasks: tasks/common/prove_service.yml
      when: not switchover_needed and not hostvars.localhost.failback_nested
      vars:
        more_checks: "{{ hostvars.localhost.set_aside.checks }}"
        required_phases: [t9, t10, t11]
        not_tested:
          - "A switchover, because the primary already was in its region"
