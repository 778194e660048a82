---
# Included on the observer. Undoes release_commits.yml if enough standbys stream. Needs: cluster, observers. May have: gone and
# tolerated, as in await_redundancy.yml. Registers: commit_wait, cluster.

# A failover may have ended before its promotion. After a switchover, that member would commit alone, and no record would say so.
- name: commits | require_standby | Let standbys wait for a synchronous standby once they are primary
  fraiseql.resilience.commit_wait:
    state: restored
  delegate_to: "{{ item }}"
  loop: "{{ cluster.members | selectattr('standing', '==', 'standby') | selectattr('unconfirmed') | map(attribute='name') }}"
  ignore_unreachable: true

- name: commits | require_standby | Let commits wait for a synchronous standby again
  fraiseql.resilience.commit_wait:
    state: restored
  delegate_to: "{{ cluster.primary }}"
  register: commit_wait

# A new observer gets the record here.
- name: commits | require_standby | Record on the observers whether the primary commits without a standby
  ansible.builtin.import_tasks: record_protection.yml
  vars:
    alone: "{{ cluster.primary if commit_wait.unconfirmed else '' }}"

- name: commits | require_standby | Read whether commits are protected
  fraiseql.resilience.cluster_info:
    without: "{{ gone | default([]) }}"
    tolerated: "{{ tolerated | default(['commits_unconfirmed']) }}"
    healthy_within: 5
  register: cluster
