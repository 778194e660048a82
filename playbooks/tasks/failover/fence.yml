---
# Included on the observer for each lost member. Fences it, and proves that it can no longer acknowledge commits. Needs: lost, plan,
# repository, fence, fence_unproven. Registers: fence_quorum. Sets: fence, fence_unproven.
- name: failover | fence | Stop PostgreSQL on the old primary's host
  when: lost.ssh_answers
  block:
    - name: failover | fence | Stop and mask PostgreSQL on the old primary
      fraiseql.resilience.fencing:
        member: "{{ lost.name }}"
        method: host
        # A process that waits for its storage does not stop cleanly, so a long timeout does not help.
        timeout: "{{ 3 if lost.standing == 'stalled' else omit }}"
      delegate_to: "{{ lost.name }}"
      register: fence_host
      # In check mode, a plan is not a change.
      changed_when: fence_host is changed and not ansible_check_mode
      ignore_unreachable: true
  rescue:
    - name: failover | fence | Show why PostgreSQL could not be stopped
      ansible.builtin.debug:
        var: fence_host.msg

- name: failover | fence | Fence the old primary with its fence agent or by quorum
  block:
    - name: failover | fence | Fence the old primary with its fence agent
      fraiseql.resilience.fencing:
        member: "{{ lost.name }}"
        method: agent
        agent: "{{ hostvars[lost.name].resilience_fence_agent.path }}"
        options: "{{ hostvars[lost.name].resilience_fence_agent.options | default({}) | to_json }}"
      delegate_to: localhost
      # This task does not need root on the control node, and the user may not be allowed to become root there.
      vars:
        ansible_become: false
      register: fence_agent
      changed_when: fence_agent is changed and not ansible_check_mode
      when: fence_host.proof is not defined and (hostvars[lost.name].resilience_fence_agent | default({}, true)).path is defined

    - name: failover | fence | Stop commits on the old primary if it has no fence agent
      ansible.builtin.include_tasks: fence_by_quorum.yml
      when: fence_host.proof is not defined and fence_agent is skipped and plan.lost_region is none

    - name: failover | fence | Check that the old primary is fenced
      fraiseql.resilience.require:
        that: proofs | length > 0
        message: >-
          {{ lost.name }} is not fenced: it has no fence agent, and no synchronous standby answers, because region
          {{ plan.lost_region }} is lost. Clients that still reach it may write to it. No member was promoted
        next_step: >-
          switch {{ lost.name }} off at its power supply or hypervisor. Then set resilience_fence_agent for it in the inventory, and run
          this command again: the playbook asks the fence agent whether {{ lost.name }} is off
        next_variables: {}
        changed: true
      vars: &proofs
        proofs: "{{ [fence_host, fence_agent, fence_quorum | default({})] | selectattr('proof', 'defined') | map(attribute='proof') }}"
  rescue:
    - name: failover | fence | End the run because the old primary is not fenced
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg }}"
      when: resilience_accept_unfenced | default('', true) | length == 0

    - name: failover | fence | Report that the old primary is not fenced
      ansible.builtin.debug:
        msg: "{{ lost.name }} is NOT FENCED ({{ ansible_failed_result.msg }}); accepted because: {{ resilience_accept_unfenced }}"

    - name: failover | fence | Store in a variable that the old primary is not fenced
      ansible.builtin.set_fact:
        fence_unproven: "{{ fence_unproven + [lost.name] }}"

- name: failover | fence | Store the proof that the old primary is fenced in a variable
  ansible.builtin.set_fact:
    fence:
      proof: "{{ [fence.proof | default(''), proofs | first | default('')] | select | join('; ') }}"
  vars: *proofs
