---
# Resume replay on every standby where it is paused.
#
#   ansible-playbook fraiseql.resilience.runbooks.replay_paused.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.replay_paused.respond -e resilience_cluster=orders -e resilience_confirm=orders
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: replay_paused

- name: Resume replay on every standby
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster

    # PostgreSQL paused replay itself in this case, and would stop the standby if replay resumed.
    - name: Check that standby resource settings are not below the primary's
      fraiseql.resilience.require:
        that: below | length == 0
        message: >-
          A standby has lower settings than its primary: {{ below | map(attribute='detail') | join('; ') }}. PostgreSQL pauses replay for
          this reason, and the standby stops if replay resumes
        next_playbook: site
      vars:
        below: "{{ cluster.hazards | selectattr('code', '==', 'setting_below_primary') if paused | length > 0 else [] }}"

    - name: Show on which standbys replay would resume
      ansible.builtin.debug:
        msg: "replay would be resumed on {{ paused | join(', ') | default('no member, because it is not paused', true) }}"
      when: ansible_check_mode

    - name: Resume replay on the standby
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ standby }}"
        statement: SELECT pg_wal_replay_resume()
      loop: "{{ paused }}"
      loop_control:
        loop_var: standby
      when: not ansible_check_mode
  vars:
    paused: "{{ cluster.members | selectattr('replay_paused') | map(attribute='name') }}"

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: replay_paused
