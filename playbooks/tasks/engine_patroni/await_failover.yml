---
# Included on the observer if Patroni manages the cluster. Patroni promotes a standby by itself, so this only waits for the new primary.
# Needs: cluster, missing, nested, protection. Registers: taken_over. The time of the promotion is unknown, but the probe measures when clients can
# write again.
- name: engine_patroni | await_failover | Check that Patroni can fail over
  fraiseql.resilience.require:
    that:
      - not (resilience_lost_region | default('', true) and resilience_host.settings.resilience_patroni_config)
      - not cluster.patroni.paused
      - cluster.verdict != 'passed' or nested
    message: >-
      This playbook waits for a failover by Patroni, but {{ obstacle }}
    next_step: >-
      {{ 'resume Patroni, then run this command again' if paused
         else 'to move the primary anyway, run the playbook switchover' if healthy else elsewhere }}
    next_shell: "{{ 'patronictl --config-file %s resume' | format(config) if paused else omit }}"
    next_host: "{{ (cluster.members | selectattr('ssh_answers') | first | default({'name': inventory_hostname})).name }}"
    next_playbook: "{{ 'switchover' if healthy and not paused else omit }}"
    next_variables: {resilience_lost_region: null}
  vars:
    config: "{{ resilience_patroni_config | default('/etc/patroni/config.yml', true) }}"
    paused: "{{ cluster.patroni.paused }}"
    healthy: "{{ cluster.verdict == 'passed' }}"
    obstacle: >-
      {{ 'Patroni is paused' if paused else 'the cluster is healthy, so Patroni will not fail over' if healthy
         else 'an adopted Patroni never promotes a member of another region, so it cannot replace the lost region ' ~
         resilience_lost_region | default('', true) }}
    # Patroni refuses to promote a member with the tag nofailover, also by hand.
    elsewhere: >-
      if another member of the old primary's region still runs, run this command again without resilience_lost_region. Otherwise, log in to a member
      of another region, set nofailover to false in {{ config }}, and run systemctl reload {{ resilience_host.settings.resilience_patroni_unit }},
      then patronictl --config-file {{ config }} failover. Rows that this member lacks are lost

- name: engine_patroni | await_failover | Check that Patroni's leader does not only refuse the observer's login
  fraiseql.resilience.require:
    that: refusing | length == 0
    message: >-
      Patroni will not fail over: its leader {{ cluster.patroni.leader }} runs, and only refuses the observer's login:
      {{ refusing | map(attribute='reason') | join }}
    next_playbook: detect
  vars:
    refusing: "{{ cluster.members | selectattr('login_refused') | selectattr('name', '==', cluster.patroni.leader) }}"

- name: engine_patroni | await_failover | Show the plan of the failover
  ansible.builtin.debug:
    msg: >-
      {{ cluster.primary ~ ' has taken over' if cluster.primary is not none else 'this run would wait for Patroni' }}, and the new
      history would be protected; missing are {{ missing | join(', ') | default('none', true) }}. If no synchronous standby is left,
      commits {{ 'are blocked' if protection == 'sync_strict' else 'go on without one' }}. Unlogged tables lose all their rows
  register: result_lines
  when: ansible_check_mode

- name: engine_patroni | await_failover | End the failover here in check mode
  ansible.builtin.meta: end_play
  when: ansible_check_mode

- name: engine_patroni | await_failover | Record when the failover was decided
  fraiseql.resilience.rto_timer:
    mark: decided
    detail: Patroni promotes a standby by itself; this run waits for it

- name: engine_patroni | await_failover | Wait until Patroni has promoted a member
  fraiseql.resilience.cluster_info:
    primary_within: "{{ resilience_patroni_patience_seconds | default(120) }}"
  register: taken_over

# Patroni's REST API still lists members from its cache when etcd has no quorum. The next task judges the exit codes, and fails in
# any case.
- name: engine_patroni | await_failover | Ask etcd for the members if none was promoted
  fraiseql.resilience.shell_info:
    cmd: cd / && timeout 20 runuser --user=postgres -- patronictl --config-file {{ config | quote }} list
  vars:
    config: "{{ resilience_patroni_config | default('/etc/patroni/config.yml', true) }}"
  loop: "{{ taken_over.members | selectattr('ssh_answers') | map(attribute='name') if taken_over.primary is none else [] }}"
  delegate_to: "{{ item }}"
  ignore_unreachable: true
  failed_when: false
  register: etcd_asked

- name: engine_patroni | await_failover | Check that Patroni promoted a member
  fraiseql.resilience.require:
    that: taken_over.primary is not none
    message: >-
      Patroni promoted no member{{ '' if etcd_answers else ', and patronictl cannot read etcd' }}:
      {{ taken_over.hazards | map(attribute='detail') | join('; ') }}
    next_step: >-
      {{ repair_members if etcd_answers else repair_etcd }}, then run this command again: it continues from here.
      Avoid patronictl failover: it can promote a member that lacks committed rows{{ or_restore if no_candidate else '' }}
    next_playbook: "{{ 'restore' if no_candidate else omit }}"
    next_variables: {}
    changed: true
  vars:
    etcd_answers: "{{ 0 in etcd_asked.results | default([]) | map(attribute='rc', default=1) }}"
    repair_members: run patronictl list on a member, repair the members that it shows as failed
    repair_etcd: make sure that a member runs, and that etcd.service runs on most of its hosts and has disk space (runbook etcd_lost)
    # Patroni promotes only the last leader or its synchronous standby. Here etcd and all hosts answer, and no member replays its WAL.
    no_candidate: >-
      {{ etcd_answers and taken_over.patroni.seen and taken_over.patroni.leader is none
         and taken_over.members | rejectattr('ssh_answers') | length == 0 and 'starting' not in taken_over.members | map(attribute='standing') }}
    or_restore: >-
      . If the last leader has lost its data, restore the newest state with the command below. It refuses if a member has newer commits
