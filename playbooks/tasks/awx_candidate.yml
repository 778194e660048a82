---
# Included on the observer when it has chosen the member to promote. It adds this member to the plan of awx_plan.yml, because approvers
# have read its name. Needs: moved_by, the operation; plan, the result of candidate_info.
- name: awx_candidate | Pass the member to promote to the job after the approval
  ansible.builtin.set_stats:
    data:
      resilience_plan: "{{ {moved_by: {'candidate': plan.candidate}} }}"
  when: ansible_check_mode and hostvars.localhost.approval_given.needed > 0

- name: awx_candidate | Check that the member to promote is the approved one
  fraiseql.resilience.require:
    that: plan.candidate == approved
    message: The plan changed after it was approved. It promoted {{ approved }}, but now {{ plan.candidate }} is the best standby
    next_step: launch the workflow again, and have the new plan approved
  vars:
    approved: "{{ hostvars.localhost.approval_given.plan.candidate | default(plan.candidate) }}"
  when: not ansible_check_mode
