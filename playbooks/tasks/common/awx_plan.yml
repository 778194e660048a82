---
# Included on localhost by authorize.yml. A plan follows from the variables of the operation and from the state of the members. So in check
# mode, the job passes both on, and the job after the approval requires that they are the same. Needs: operation, confirmed, approval_given.
# Sets: awx_move.
- name: common | awx_plan | Read the state of the members, which the plan depends on
  fraiseql.resilience.cluster_info:
    # A member that is only slow must not change the plan.
    timeout: 3
  delegate_to: "{{ confirmed.observer }}"
  register: awx_cluster

- name: common | awx_plan | Pass the plan to the job after the approval
  ansible.builtin.set_stats:
    data:
      resilience_plan: "{{ {operation: plan} }}"
  vars: &vars
    plan:
      variables: "{{ approval_given.subject_sha256 }}"
      members: "{{ awx_cluster.members | items2dict('name', 'standing') }}"
  when: ansible_check_mode

# An operation that another one starts, such as the switchover of a failback, must find the member of the outer plan.
- name: common | awx_plan | Store in a variable which member the approved plan promotes
  ansible.builtin.set_fact:
    awx_move:
      operation: "{{ operation }}"
      candidate: "{{ approval_given.plan.candidate | default('') }}"
  when: awx_move is undefined

- name: common | awx_plan | Check that the plan is the approved one
  fraiseql.resilience.require:
    that: plan.variables == approval_given.plan.variables and plan.members == approval_given.plan.members
    message: >-
      The plan changed after it was approved.
      {% for name, standing in plan.members.items() if approval_given.plan.members[name] | default('unknown') != standing %}{{ name }} was
      {{ approval_given.plan.members[name] | default('unknown') }} and is {{ standing }} now. {% endfor %}
      {{ 'Variables of the inventory changed' if plan.variables != approval_given.plan.variables else '' }}
    next_step: launch the workflow again, and have the new plan approved
  vars: *vars
  when: not ansible_check_mode
