---
# Purpose, examples and inputs: restore_commit.meta.yml
- name: Check that the removal of old data is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: restore_commit

- name: Check that the restore has ended
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster

    - name: Check that the old data are not the only way back
      ansible.builtin.include_tasks: tasks/restore/find_unfinished_restore.yml

- name: Remove old data that an earlier restore kept on the members
  hosts: "resilience_members_{{ resilience_cluster | default('') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Remove the member's old data that a restore kept
      fraiseql.resilience.pgbackrest_restore:
        state: committed
      register: committed

- name: Sign the evidence of the removed data
  hosts: localhost
  gather_facts: false
  vars:
    members: "{{ resilience_layout.members | sort }}"
    # An unreachable member registers a result, too.
    reached: "{{ members | map('extract', hostvars) | selectattr('committed.removed', 'defined') | map(attribute='inventory_hostname') }}"
    removed: "{{ reached | map('extract', hostvars) | map(attribute='committed.removed') | flatten }}"
  tasks:
    # This also spends the approval, so that it does not cover the data that a later restore keeps.
    - name: Sign the list of removed data directories
      fraiseql.resilience.evidence:
        state: sealed
        report:
          checks:
            - name: kept_data_removed
              verdict: "{{ 'passed' if members == reached else 'unknown' }}"
              reason: >-
                Removed: {{ removed | join(', ') | default('nothing, because no member had kept data', true) }}{{
                '' if members == reached else '. Not checked: ' ~ members | difference(reached) | join(', ') }}
          not_tested:
            - Whether the restored data are correct
      when: not ansible_check_mode
      # The observer records which approvals are spent.
      delegate_to: "{{ resilience_layout.observer }}"

    - name: Copy the evidence to the repository host
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml
