---
# Purpose, examples and inputs: adoption_undo.meta.yml
- name: Check that the undo of the adoption is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: adoption_undo

- name: Restore the earlier configuration of members and repository host
  hosts: >-
    {{ ['resilience_members_' ~ resilience_cluster | default(''), 'resilience_repositories_' ~ resilience_cluster | default('')]
       | select('in', groups) | join(':') | default('!all', true) }}
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    is_member: "{{ inventory_hostname in resilience_layout.members }}"
  tasks:
    - name: Check that the earlier configuration still fits the host
      fraiseql.resilience.adoption:
        state: undoable
        members: "{{ resilience_layout.members }}"
        cluster: "{{ resilience_cluster }}"

    # All members change at the same time, because commits may wait for the standbys' earlier names.
    - name: Restore the member's files and settings
      fraiseql.resilience.adoption:
        state: restored
        cluster: "{{ resilience_cluster }}"
      when: is_member

    - name: Wait until each standby streams with its earlier settings
      fraiseql.resilience.adoption:
        state: streaming
        cluster: "{{ resilience_cluster }}"

    # This stops pg_receivewal, which may have confirmed commits until now.
    - name: Restore the files of the repository host
      fraiseql.resilience.adoption:
        state: restored
        cluster: "{{ resilience_cluster }}"
      when: not is_member

    - name: Drop the collection's slots, and give the host back to its operator
      fraiseql.resilience.adoption:
        state: forgotten
        cluster: "{{ resilience_cluster }}"
      register: forgotten

- name: Remove the operator's settings from the observers
  hosts: "resilience_observers_{{ resilience_cluster | default('') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Remove what new members would inherit
      fraiseql.resilience.owned_files:
        files:
          - {dest: /etc/fraiseql-resilience/inheritance.json, state: absent}
      # The file may contain Patroni's passwords.
      diff: false

- name: Sign the evidence of the undo
  hosts: localhost
  gather_facts: false
  vars:
    hosts_of_cluster: "{{ resilience_layout.members + resilience_layout.repository_hosts }}"
    restored: >-
      {{ hosts_of_cluster | map('extract', hostvars) | selectattr('forgotten', 'defined') | selectattr('forgotten', 'changed')
         | map(attribute='inventory_hostname') }}
  tasks:
    - name: Sign the list of restored hosts
      fraiseql.resilience.evidence:
        state: sealed
        report:
          checks:
            - name: originals_restored
              # Each of these hosts has compared its files with the originals.
              verdict: "{{ 'passed' if restored else 'unknown' }}"
              reason: "Restored: {{ restored | sort | join(', ') | default('nothing, because no host was adopted', true) }}"
          not_tested:
            - Whether the earlier backup jobs work again
      when: not ansible_check_mode
      # The observer records which approvals are spent.
      delegate_to: "{{ resilience_layout.observer }}"

    - name: Copy the evidence to the repository host
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml
