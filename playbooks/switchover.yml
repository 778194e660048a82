---
# Purpose, examples and inputs: switchover.meta.yml
- name: Check that the switchover is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: switchover
    needed_functions: [gateways]

- name: Switch over to a standby
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    gateways: "{{ gateways_holding }}"
    gateway: "{{ gateways | first }}"
    token: "{{ hostvars.localhost.resilience_evidence.opened_ns }}"
    nested: "{{ hostvars.localhost.resilience_evidence.joined }}"
  tasks:
    - name: Find the gateways that can hold their clients
      ansible.builtin.include_tasks: tasks/switchover/find_gateways.yml

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        # There is time: ask a member again if it took longer than a second to answer.
        healthy_within: 15
      register: cluster

    - name: Wait until an earlier switchover ends
      ansible.builtin.include_tasks: tasks/switchover/await_switchover.yml
      when: cluster.primary is none

    # A killed run may have stopped the old primary after the switchover. This run finishes that switchover, and starts no other one.
    - name: Make the old primary of an unfinished switchover a standby
      fraiseql.resilience.demotion:
        state: resumed
      delegate_to: "{{ item.name }}"
      loop: >-
        {{ cluster.members | rejectattr('name', '==', cluster.primary) | selectattr('ssh_answers')
           if cluster.primary | default(none) is not none and cluster.engine == 'manual' else [] }}
      loop_control:
        label: "{{ item.name }}"
      ignore_unreachable: true
      register: earlier
      failed_when: earlier is failed and item.standing != 'standby'
      # A drill, another operation, or another candidate needs a switchover of its own.
      when: not nested and resilience_candidate | default(cluster.primary, true) == cluster.primary

    - name: Skip the switchover if the primary is in its home region
      ansible.builtin.meta: end_play
      when: not switchover_needed | default(true)

    - name: Show that the plan is to finish an earlier switchover
      ansible.builtin.debug:
        msg: "An earlier switchover has made {{ cluster.primary }} primary. This run would finish it, and start no other one"
      register: result_lines
      when: ansible_check_mode and earlier is changed

    - name: End that plan here
      ansible.builtin.meta: end_play
      when: ansible_check_mode and earlier is changed

    - name: Switch over unless an earlier run has already switched over
      when: earlier is not changed
      block:
        # A standby that an earlier run prepared promotes itself only on the word of this program.
        - name: Cancel an earlier switchover that did not finish
          fraiseql.resilience.demotion:
            state: disarmed
          # Ansible needs the name of a host even if it skips the task.
          delegate_to: "{{ cluster.primary | default(inventory_hostname, true) }}"
          when: cluster.primary is not none and not ansible_check_mode

        - name: Choose the member to promote
          ansible.builtin.include_tasks: tasks/switchover/plan_switchover.yml

        - name: Add the member to promote to the plan in AWX
          ansible.builtin.include_tasks: tasks/common/awx_candidate.yml
          when: ansible_check_mode and hostvars.localhost.awx_move is defined

        - name: End the switchover here in check mode
          ansible.builtin.meta: end_play
          when: ansible_check_mode

        # Start the clients only now, because a refused switchover would leave them running.
        - name: Start the probe clients that write to the cluster
          ansible.builtin.include_tasks: tasks/common/start_probe.yml

        - name: Record when the switchover was decided
          fraiseql.resilience.rto_timer:
            mark: decided
            detail: "{{ plan.msg }}"

        - name: Prepare the primary and the chosen standby for the switchover
          ansible.builtin.include_tasks: tasks/engine_{{ cluster.engine }}/arm_switchover.yml

        - name: Record when the switchover started
          fraiseql.resilience.rto_timer:
            mark: t0
            detail: "clients will be held at {{ gateways | join(', ') }}"

        - name: Pause clients at the gateways while the primary moves
          ansible.builtin.include_tasks: tasks/switchover/hold_clients.yml

        - name: Wait until the primary has moved and the old primary streams
          ansible.builtin.include_tasks: tasks/engine_{{ cluster.engine }}/end_switchover.yml

    # A run that finishes an earlier switchover has no plan.
    - name: Store in a variable what the new primary has to do without
      ansible.builtin.set_fact:
        absent: "{{ cluster.members | selectattr('standing', '==', 'unseen') | map(attribute='name') if earlier is changed else plan.absent }}"

    - name: Connect the standbys to the new primary
      ansible.builtin.include_tasks: tasks/commits/reorder_senders.yml
      vars: &gone
        gone: "{{ absent }}"

    - name: Wait until standbys stream and archiving works
      ansible.builtin.include_tasks: tasks/common/await_redundancy.yml
      vars: *gone

    - name: Check the result of the switchover unless a drill does it
      ansible.builtin.include_tasks: tasks/common/judge.yml
      when: not nested and earlier is not changed
      vars:
        outage_expected: false
        failures_allowed: false
        required_phases: &phases "{{ ['t10'] if absent else ['t9', 't10'] }}"
        not_tested: >-
          {{ gateways_lost | map('regex_replace', '^(.+)$', 'Clients of gateway \1, which is lost') + plan.not_tested | default([]) }}

    - name: Check that clients can write, and sign the evidence
      ansible.builtin.include_tasks: tasks/common/prove_service.yml
      when: not nested and earlier is changed
      vars:
        required_phases: *phases
        not_tested:
          - "The switchover itself, which an earlier run began"
