---
# Check that the object store answers the primary, and that archiving works. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether the primary archives to the object store
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: "{{ resilience_verify_within | default(30) }}"
      register: cluster

    - name: Test whether the object store answers the primary
      ansible.builtin.include_tasks: tasks/asked.yml
      when: cluster.primary is not none

    - name: Check that the object store answers and WAL is archived
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: wal_is_archived
            verdict: "{{ cluster.verdict }}"
            reason: >-
              {{ cluster.hazards | map(attribute='detail') | join('; ') | default('the last attempt to archive succeeded', true) }}
          - name: the_store_answers
            verdict: "{{ 'passed' if store.answers | default(false) else 'failed' }}"
            reason: "{{ store.said | default('no primary could check it', true) if not store.answers | default(false) else store.host ~ ' answers' }}"
