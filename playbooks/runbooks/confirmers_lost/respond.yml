---
# Commits hang because no host confirms them. Start pg_receivewal first, because it is the fastest, then make the standbys follow
# again. Do not cancel a waiting commit: PostgreSQL would acknowledge it although only the primary has it. synchronous_standby_names does
# not change.
#
#   ansible-playbook fraiseql.resilience.runbooks.confirmers_lost.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.confirmers_lost.respond -e resilience_cluster=orders -e resilience_confirm=orders
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: confirmers_lost

- name: Start pg_receivewal so that it confirms commits
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    # A standby may take minutes to follow. Start pg_receivewal first, because it can confirm commits at once.
    - name: Start pg_receivewal, or report why not
      block:
        - name: Start pg_receivewal
          fraiseql.resilience.received_wal:
            state: attached
          delegate_to: "{{ repository }}"
          loop: "{{ resilience_layout.repository_hosts }}"
          loop_control:
            loop_var: repository
          register: receivers
          ignore_unreachable: true
      rescue:
        - name: Report why pg_receivewal does not run
          ansible.builtin.debug:
            msg: "{{ receivers.results | default([receivers]) | selectattr('msg', 'defined') | map(attribute='msg') | join('; ') }}"

    - name: Read which standbys confirm commits
      fraiseql.resilience.cluster_info:
      register: cluster

    - name: Add the state of the synchronous standbys to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: confirmers.json
        content: "{{ {'members': cluster.members, 'hazards': cluster.hazards} }}"

    - name: Show the plan to bring synchronous standbys back
      ansible.builtin.debug:
        msg: >-
          pg_receivewal would be started on {{ receivers.results | default([]) | selectattr('changed', 'defined') | selectattr('changed')
          | map(attribute='repository') | join(', ') | default('no host, because it runs', true) }}. Then the standbys would follow
      when: ansible_check_mode

- name: Rejoin the missing standbys
  ansible.builtin.import_playbook: ../../rejoin.yml

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: confirmers_lost
