---
# Reads what members would lack as primary. Needs: serving_members, members as cluster_info returns them. May have: serving_repositories;
# serving_one_is_enough. Registers: serving. The rules that get the results judge a member that does not answer.
- name: common | read_serving | Read what each member would lack as primary
  fraiseql.resilience.serving_info:
    repositories: "{{ serving_repositories | default(false) }}"
    agent_address: "{{ hostvars[item].health_listen_address | default(omit, true) }}"
    agent_port: "{{ resilience_layout.hosts[item].settings.health_port }}"
  delegate_to: "{{ item }}"
  # Also a member whose SSH does not answer: no playbook could promote it.
  loop: >-
    {{ serving_members | selectattr('standing', 'in', ['primary', 'standby']) | map(attribute='name') | unique
       | select('in', resilience_layout.members) }}
  loop_control:
    # A repository that hangs would cost its timeout on each member.
    break_when: >-
      (serving_one_is_enough | default(false) and serving.lacks | default(none) == [])
      or (serving.silent_repositories | default([]) | length > 0 and item == (cluster | default({})).primary | default(none))
  register: serving
  failed_when: false
  ignore_unreachable: true
