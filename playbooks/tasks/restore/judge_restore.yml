---
# Included on the observer as the last tasks of a restore that is not part of a drill. Needs: restore, window, promised, announced,
# recovery, probe_prepared.
- name: restore | judge_restore | Read the unlogged tables and extensions of the restored databases
  ansible.builtin.include_tasks: ../common/read_serving.yml
  vars:
    serving_members: "{{ cluster.members | selectattr('name', '==', cluster.primary) }}"

- name: restore | judge_restore | Compare the restored cluster with the plan
  fraiseql.resilience.restore_promise_info:
    cluster: "{{ cluster }}"
    restore: "{{ restore }}"
    window: "{{ window }}"
    serving: "{{ announced }}"
    recovery: "{{ recovery }}"
    restored: "{{ serving.results | default([]) | first | default({}) }}"
  register: promise_kept

- name: restore | judge_restore | Show what the restore did and did not bring back
  ansible.builtin.debug:
    msg: "{{ (promise_kept.checks | map(attribute='reason') + promised.notes + [recovery.low_setting]) | select | unique }}"

- name: restore | judge_restore | Judge a restore that clients cannot reach
  when: probe_prepared is failed
  block:
    - name: restore | judge_restore | Sign the evidence of a restore without a gateway
      fraiseql.resilience.evidence:
        state: sealed
        report:
          checks: "{{ promise_kept.checks + [{'name': 'clients_can_write', 'verdict': 'failed', 'reason': probe_prepared.msg}] }}"
          not_tested: "{{ promised.notes }}"
      register: sealed

    - name: restore | judge_restore | Copy the evidence to the repository host
      ansible.builtin.import_tasks: ../common/copy_evidence.yml

    - name: restore | judge_restore | Check that clients reach the restored cluster
      fraiseql.resilience.require:
        that: sealed.verdict == 'passed'
        message: >-
          The cluster is restored and backed up, but clients cannot reach it through the gateway. Do not restore again. Evidence:
          {{ sealed.path }}
        next_playbook: runbooks.gateway_down.respond
        changed: true

- name: restore | judge_restore | Compare the outage and lost rows of the restore with RTO and RPO
  ansible.builtin.include_tasks: ../common/judge.yml
  when: resilience_probe | default({}) != {}
  vars:
    outage_expected: true
    failures_allowed: true
    # Without the members of a lost region, or those that left the inventory, redundancy is not back.
    required_phases: &phases "{{ ['t4', 't10', 't11'] if absent else ['t4', 't9', 't10', 't11'] }}"
    # A restore to the newest state must lose nothing.
    cut: >-
      {{ {'lsn': recovery.ended_at.lsn, 'timeline': recovery.ended_at.parent, 'inclusive': not restore.exclusive | bool,
          'new_timeline': recovery.timeline} if restore.type != 'default' else '' }}
    more_checks: "{{ promise_kept.checks }}"
    not_tested: "{{ ['Whether the restored data are the ones that their owner needs'] + promised.notes }}"

- name: restore | judge_restore | Check that clients can write again after the restore
  ansible.builtin.include_tasks: ../common/prove_service.yml
  when: resilience_probe | default({}) == {}
  vars:
    required_phases: *phases
    more_checks: "{{ promise_kept.checks }}"
    not_tested: >-
      {{ ['The outage before this run, and commits that were acknowledged before it',
          'Whether the restored data are the ones that their owner needs'] + promised.notes }}
