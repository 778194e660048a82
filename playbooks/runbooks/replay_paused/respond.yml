---
# Resume replay on every standby where it is paused. Restart a standby that has paused it because of a lower setting than the primary's.
#
#   ansible-playbook fraiseql.resilience.runbooks.replay_paused.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.replay_paused.respond -e resilience_cluster=orders -e resilience_confirm=orders
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: replay_paused

- name: Find the standbys whose replay is paused
  hosts: &observer "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster

    - name: Store in a variable which standbys must restart
      ansible.builtin.set_fact:
        replay:
          restarting: "{{ paused | intersect(below) | sort }}"
          resuming: "{{ paused | difference(below) | sort }}"
          asked: "{{ [cluster.primary] + paused | intersect(below) | sort if paused | intersect(below) else [] }}"
      vars:
        paused: "{{ cluster.members | selectattr('replay_paused') | map(attribute='name') }}"
        below: "{{ cluster.hazards | selectattr('code', '==', 'setting_below_primary') | map(attribute='member') }}"
      delegate_to: localhost
      delegate_facts: true

# PostgreSQL paused replay itself in this case, and would stop the standby if replay resumed. The primary only reports its values.
- name: Restart standbys whose settings are below the primary's
  hosts: "{{ hostvars.localhost.replay.asked | default([]) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    restarting: "{{ hostvars.localhost.replay.restarting }}"
  tasks:
    - name: Plan the restarts of the standbys
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: restarts.yml
      vars:
        postgresql_restart_allowed: true
        __postgresql_planning: true
        __postgresql_skipped: true

    - name: Check that every standby would start again
      fraiseql.resilience.require:
        that: postgresql_restart_plan.primary == observed.primary and restarting is subset(postgresql_restart_plan.now)
        message: >-
          {{ observed.hazards | selectattr('code', '==', 'setting_below_primary') | map(attribute='detail') | join('; ') }}.
          It is not certain that {{ restarting | join(' and ') }} would start again with the values in the members' configuration files
        next_step: set at least the values of {{ observed.primary }} in the inventory, run the playbook site, then run this command again
        next_playbook: site
      vars:
        observed: "{{ hostvars[resilience_layout.observer].cluster }}"
      when: inventory_hostname == ansible_play_hosts | first

    - name: Restart one standby after the other
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: restart_member.yml
      loop: "{{ restarting }}"
      loop_control:
        loop_var: __postgresql_restarted
      vars:
        __postgresql_primary: "{{ postgresql_restart_plan.primary }}"
      when: not ansible_check_mode

- name: Resume replay on the other standbys
  hosts: *observer
  gather_facts: false
  tasks:
    - name: Show on which standbys replay would resume
      ansible.builtin.debug:
        msg: "replay would be resumed on {{ paused | join(', ') | default('no member', true) }}"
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
    paused: "{{ hostvars.localhost.replay.resuming }}"

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: replay_paused
