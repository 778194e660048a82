---
# Included on the observer after every recovery. Waits until standbys follow and archiving works. May have: gone, the members and
# pg_receivewal that are known to be lost (then redundancy is not complete); repository_lost (then the next backup proves archiving).
- name: common | await_redundancy | Let Patroni use the standbys in the primary's region
  when: resilience_layout.patroni_reserves | length > 0
  block:
    - name: common | await_redundancy | Find the primary's region
      fraiseql.resilience.cluster_info:
        without: "{{ gone | default([]) }}"
        primary_within: 15
      register: cluster

    - name: common | await_redundancy | Admit or exclude the members outside of Patroni's home region
      ansible.builtin.include_tasks: ../engine_patroni/follow_region.yml
      when: cluster.primary is not none

- name: common | await_redundancy | Wait until the standbys stream from the primary
  fraiseql.resilience.cluster_info:
    without: "{{ gone | default([]) }}"
    # Archiving fails while a repository is lost, and the primary keeps the WAL for it. pg_receivewal runs on the repository's host. If
    # the only synchronous standby is lost, Patroni lets the primary continue alone. A setting of ALTER SYSTEM must not stop a recovery
    # before its backup. Nor must a long report on a standby: that standby has the WAL, and a promotion ends the report.
    tolerated: &tolerated >-
      {{ (['archiver_failing', 'receiver_away'] if repository_lost | default(false) else [])
         + (['patroni_unconfirmed'] if gone | default([]) else []) + ['commits_unprotected', 'commits_unconfirmed', 'replay_blocked'] }}
    healthy_within: "{{ resilience_redundancy_timeout_seconds | default(120) }}"
  register: cluster

- name: common | await_redundancy | Check that commits do not wait for lost standbys
  fraiseql.resilience.require:
    that: not cluster.stuck
    message: >-
      Clients cannot write: {{ cluster.hazards | selectattr('code', '==', 'no_synchronous_standby') | map(attribute='detail') | join }}
    next_step: >-
      start or replace {{ gone | default([]) | join(' and ') | default('the missing standbys', true) }}, and run the playbook rejoin. If
      that takes too long, the runbook confirmers_lost lets commits go on without a standby
    next_playbook: rejoin
    changed: true

- name: common | await_redundancy | Protect commits again if a recovery let them go on without a standby
  ansible.builtin.include_tasks: ../commits/protect_commits.yml
  vars:
    observers: "{{ resilience_layout.observers + resilience_layout.deputies }}"
    tolerated: *tolerated
  when: cluster.engine == 'manual' and cluster.primary is not none

- name: common | await_redundancy | Check that the cluster has healthy standbys
  fraiseql.resilience.require:
    that:
      - cluster.verdict != 'failed' and cluster.primary is not none
      - gone | default([]) | length > 0 or 'commits_unconfirmed' not in cluster.hazards | map(attribute='code')
    message: >-
      Clients may write again, but redundancy is not restored: {{ cluster.hazards | map(attribute='detail') | join('; ') }}
    next_playbook: "{{ cluster.hazards | map(attribute='playbook') | first | default('detect') }}"
    changed: true

- name: common | await_redundancy | Warn that commits are not protected
  ansible.builtin.debug:
    msg: "WARNING: {{ unconfirmed | join('; ') }}"
  vars:
    unconfirmed: "{{ cluster.hazards | selectattr('code', 'in', ['commits_unconfirmed', 'patroni_unconfirmed']) | map(attribute='detail') }}"
  when: unconfirmed | length > 0

- name: common | await_redundancy | Record when every member streamed again
  fraiseql.resilience.rto_timer:
    mark: redundancy_back
    detail: "{{ cluster.primary }} on timeline {{ cluster.timeline }}, every member streams"
  when: gone | default([]) | length == 0 and cluster.verdict == 'passed'

- name: common | await_redundancy | Check archiving on the current timeline
  when: not repository_lost | default(false)
  block:
    - name: common | await_redundancy | Wait until every repository has WAL of the current timeline
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_layout.stanza }}"
        state: checked
      delegate_to: "{{ cluster.primary }}"

    - name: common | await_redundancy | Record when archiving worked again
      fraiseql.resilience.rto_timer:
        mark: archiving_back
        detail: "timeline {{ cluster.timeline }} in every repository that {{ cluster.primary }} archives to"
