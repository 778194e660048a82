---
# Included on one host. Ends all injected faults of the cluster. May have: switched_off, hosts that a fence agent may have switched off.
# Registers: faults_ended, also with the hosts that cannot be reached.
- name: end_faults | Let this run reach the hosts that were cut off
  ansible.builtin.add_host:
    name: "{{ item.key }}"
    ansible_ssh_port: "{{ item.value or hostvars[item.key].ansible_port | default(none) }}"
  loop: "{{ hostvars.localhost.hidden_hosts | default({}) | dict2items }}"
  changed_when: false

- name: end_faults | Switch the host on with its fence agent
  fraiseql.resilience.fencing:
    member: "{{ item }}"
    state: unfenced
    method: agent
    agent: "{{ hostvars[item].resilience_fence_agent.path }}"
    options: "{{ hostvars[item].resilience_fence_agent.options | default({}) | to_json }}"
  loop: >-
    {{ switched_off | default([]) | map('extract', hostvars) | selectattr('resilience_fence_agent.path', 'defined')
       | map(attribute='inventory_hostname') }}
  delegate_to: localhost
  vars:
    ansible_become: false
  register: switched_on

- name: end_faults | Wait until the host has booted
  fraiseql.resilience.shell_info:
    cmd: systemctl is-system-running --wait || test "$(systemctl is-system-running)" = degraded
  loop: "{{ switched_on.results | select('changed') | map(attribute='item') if not ansible_check_mode else [] }}"
  delegate_to: "{{ item }}"
  ignore_unreachable: true
  register: booted
  until: booted.rc | default(1) == 0
  retries: 180
  delay: 3

- name: end_faults | End the faults on the host
  ansible.builtin.script:
    cmd: ../files/fault.sh undo_all
    removes: /var/lib/resilience-faults
  loop: "{{ faulty | default(groups[resilience_cluster]) }}"
  delegate_to: "{{ item }}"
  ignore_unreachable: true
  register: faults_ended
  changed_when: "'has ended' in faults_ended.stdout | default('')"
