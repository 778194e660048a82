---
# Included on the observer if it sees no primary. Waits for a switchover that an earlier run began. Needs: cluster. Registers: cluster.
#
# A primary may take two minutes to stop, and the gateway releases the clients before that. Until then, the primary or a standby is armed.
# If no host is armed, no switchover is running, and the wait ends after a few seconds.
- name: switchover | await_switchover | Check whether an unfinished switchover will shut down the primary
  fraiseql.resilience.demotion:
    state: disarmed
  # In check mode, this only reports whether the host is armed.
  check_mode: true
  delegate_to: "{{ item }}"
  loop: "{{ cluster.members | selectattr('ssh_answers') | map(attribute='name') }}"
  register: stopping
  # A host that is not a member yet is not armed. If another host gives no answer, its state is unknown.
  failed_when: stopping.msg | default('') != '' and stopping.error | default('') != 'InputError'
  ignore_unreachable: true

- name: switchover | await_switchover | Check whether an unfinished switchover will promote a standby
  fraiseql.resilience.promotion:
    state: disarmed
  check_mode: true
  delegate_to: "{{ item }}"
  loop: "{{ cluster.members | selectattr('ssh_answers') | map(attribute='name') }}"
  register: waiting
  failed_when: waiting.msg | default('') != '' and waiting.error | default('') != 'InputError'
  ignore_unreachable: true

# The switchover may have ended between both checks.
- name: switchover | await_switchover | Wait until the earlier switchover has ended
  fraiseql.resilience.cluster_info:
    primary_within: "{{ 150 if stopping is changed or waiting is changed else 5 }}"
    healthy_within: 5
  register: cluster
