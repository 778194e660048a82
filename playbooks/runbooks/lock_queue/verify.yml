---
# Check that no session on the primary waits unusually long for a lock. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check the lock queue on the primary
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    most: "{{ resilience_lock_wait_seconds | default(5) | int }}"
    roots: "{{ queue.sessions | selectattr('waits_for', '==', []) }}"
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: List sessions that wait for locks
      ansible.builtin.include_tasks: tasks/look.yml
      vars:
        member: "{{ cluster.primary }}"

    - name: Check that no session waits too long for a lock
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: no_session_waits_long_for_a_lock
            verdict: "{{ 'passed' if queue.longest_seconds < most | int else 'failed' }}"
            reason: >-
              {{ queue.waiting }} sessions on {{ cluster.primary }} wait for a lock, the longest for {{ queue.longest_seconds }} s{{
              '' if roots | length == 0 else '. The first blocker is process ' ~ roots | map(attribute='pid') | join(', ') }}
