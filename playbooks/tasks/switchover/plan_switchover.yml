---
# Included on the observer. Refuses a switchover that could not finish. Needs: cluster. Registers: plan.
- name: switchover | plan_switchover | Check whether each standby could serve as primary
  ansible.builtin.import_tasks: ../common/read_serving.yml
  vars:
    serving_members: "{{ cluster.members | sort(attribute='standing') }}"
    serving_repositories: true

- name: switchover | plan_switchover | Choose the member to promote
  fraiseql.resilience.candidate_info:
    operation: switchover
    cluster: "{{ cluster }}"
    serving: "{{ serving.results | default([]) }}"
    wanted: "{{ resilience_candidate | default('', true) or hostvars.localhost.awx_move.candidate | default(omit, true) }}"
    region: "{{ resilience_candidate_region | default(omit, true) }}"
    accept_lacking: "{{ resilience_accept_lacking | default(omit, true) }}"
  register: plan

- name: switchover | plan_switchover | Show the plan of the switchover
  ansible.builtin.debug:
    msg: "{{ plan.msg }}"
  register: result_lines
  when: ansible_check_mode or plan.not_tested | length > 0
