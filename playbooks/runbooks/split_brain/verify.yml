---
# Check that one member accepts writes, that all others stream, and that the archive has the primary's timeline. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether the split brain has ended
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    repository: "{{ resilience_layout.reader }}"
    elsewhere: "{{ archive.timelines | rejectattr('newest', '==', cluster.timeline) }}"
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(30) }}"
      register: cluster

    - name: Read the timelines in the archive
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_layout.stanza }}"
        read_wal: false
      delegate_to: "{{ repository }}"
      register: archive

    - name: Check that one primary runs, and that it has the newest timeline
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: one_primary_that_all_follow
            verdict: "{{ cluster.verdict }}"
            reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default('one member accepts writes, the others stream', true) }}"
          - name: the_archive_has_its_history
            verdict: "{{ 'passed' if archive.timelines | length > 0 and elsewhere | length == 0 else 'failed' }}"
            reason: >-
              the primary is on timeline {{ cluster.timeline | default('unknown', true) }}; the newest archived WAL has timeline
              {{ archive.timelines | map(attribute='newest') | join(', ') | default('none', true) }}
