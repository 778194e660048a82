---
# Included on the observer if the old primary could not be fenced in another way. Stops all hosts that could confirm its commits. Needs:
# lost, plan, repository. Registers: fence_quorum. Clients then get no acknowledgement from the old primary, but they may still read from it.
- name: failover | fence_by_quorum | Stop pg_receivewal so that it confirms no commit
  fraiseql.resilience.received_wal:
    state: detached
  delegate_to: "{{ repository }}"
  register: fence_receiver
  changed_when: fence_receiver is changed and not ansible_check_mode
  when: receivers | length > 0
  vars: &confirmers
    old: "{{ hostvars[lost.name] }}"
    near: >-
      {{ groups[resilience_cluster] | map('extract', hostvars) | selectattr('resilience_region', 'defined')
         | selectattr('resilience_region', '==', old.resilience_region) | map(attribute='inventory_hostname') }}
    receivers: >-
      {{ [hostvars[repository].pgbackrest_receiver_name | default(repository ~ '-receiver')]
         if [repository] | intersect(near) and hostvars[repository].pgbackrest_receiver_enabled | default(old.pgbackrest_receiver_enabled)
            | default(false) | bool else [] }}

- name: failover | fence_by_quorum | Check that the old primary cannot confirm commits
  fraiseql.resilience.fencing:
    member: "{{ lost.name }}"
    method: quorum
    synchronous_standby_names: >-
      {{ '' if protection == 'async' or not names or lost.unconfirmed | default(false)
         else 'ANY %s (%s)' | format(needed, names | map('to_json') | join(', ')) }}
    detached: "{{ receivers }}"
    candidate: "{{ plan.candidate }}"
  delegate_to: localhost
  register: fence_quorum
  vars:
    <<: *confirmers
    ansible_become: false
    protection: "{{ old.resilience_protection | default('sync') }}"
    names: >-
      {{ groups['resilience_members_' ~ resilience_cluster] | select('in', near) | reject('==', lost.name) + receivers }}
    needed: "{{ 1 if protection == 'sync' else names | length }}"
