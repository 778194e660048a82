---
# Included on the observer once the other members are stopped. Fences the members of a lost region.
# In check mode, it only finds out whether the members can be fenced. Needs: restore. Sets: fence, fence_unproven.
- name: restore | fence_region | Reset the variables for the result of fencing
  ansible.builtin.set_fact:
    fence: {}
    fence_unproven: []

- name: restore | fence_region | Fence the members of a lost region
  ansible.builtin.include_tasks: ../failover/fence.yml
  loop: "{{ restore.given_up }}"
  loop_control:
    loop_var: lost
    label: "{{ lost.name }}"
  vars:
    plan:
      lost_region: "{{ resilience_lost_region }}"

- name: restore | fence_region | Record when the last member stopped accepting writes
  fraiseql.resilience.rto_timer:
    mark: fenced
    detail: "{{ (['every other member is stopped and masked'] + [fence.proof | default('')]) | select | join('; ') }}"
  when: fence_unproven | length == 0 and not ansible_check_mode
