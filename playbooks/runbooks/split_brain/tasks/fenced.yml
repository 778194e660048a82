---
# Included on the observer. Fences the second primary, and proves it. Needs: other.
- name: fenced | Stop PostgreSQL on the second primary's host
  when: other.ssh_answers
  block:
    - name: fenced | Stop and mask PostgreSQL on the second primary
      fraiseql.resilience.fencing:
        member: "{{ other.name }}"
        method: host
      delegate_to: "{{ other.name }}"
      register: fence_host
      ignore_unreachable: true
  rescue:
    - name: fenced | Show why PostgreSQL could not be stopped
      ansible.builtin.debug:
        var: fence_host.msg

- name: fenced | Fence the second primary with its fence agent
  fraiseql.resilience.fencing:
    member: "{{ other.name }}"
    method: agent
    agent: "{{ agent.path }}"
    options: "{{ agent.options | default({}) | to_json }}"
  delegate_to: localhost
  # This task does not need root on the control node, and the user may not be allowed to become root there.
  vars:
    ansible_become: false
    agent: "{{ hostvars[other.name].resilience_fence_agent | default({}, true) }}"
  register: fence_agent
  when: fence_host.proof is not defined and agent.path is defined

- name: fenced | Check that the second primary is fenced
  fraiseql.resilience.require:
    that: proofs | length > 0
    message: >-
      {{ other.name }} is not fenced: PostgreSQL could not be stopped on its host, and it has no fence agent. Clients that reach
      it may still write to it
    next_step: >-
      switch {{ other.name }} off, or set resilience_fence_agent for it in the inventory, then run this command again
    next_variables: {}
    changed: true
  vars: &proofs
    proofs: "{{ [fence_host, fence_agent] | selectattr('proof', 'defined') | map(attribute='proof') }}"

- name: fenced | Record when the second primary was fenced
  fraiseql.resilience.rto_timer:
    mark: fenced
    detail: "{{ proofs | first }}"
  vars: *proofs
