---
# Included on the observer in check mode, after awx_plan.yml. Approvers read the name of the member to promote, so the job after the
# approval promotes this member. Needs: plan, the result of candidate_info.
- name: common | awx_candidate | Pass the member to promote to the job after the approval
  ansible.builtin.set_stats:
    data:
      resilience_plan: "{{ {approved: {'candidate': plan.candidate}} }}"
  vars:
    approved: "{{ hostvars.localhost.awx_move.operation }}"
  # A drill moves the primary several times.
  when: approved in ['switchover', 'failover', 'failback']
