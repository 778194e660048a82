---
# Purpose, examples and inputs: configure.meta.yml
- name: Check that the configuration change is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: configure

- name: Check that no password rotation is due
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read which password generation the hosts use
      fraiseql.resilience.shell_info:
        cmd: |
          layout=/etc/fraiseql-resilience/layout.json
          test ! -e $layout || grep -Po '"resilience_password_generation":\s*"?\K\d+' $layout || test $? = 1
      register: generation_used

    # The new files would name roles that do not exist, and the hosts would undo each try.
    - name: Check that the hosts use the inventory's password generation
      fraiseql.resilience.require:
        that: generation_used.stdout == '' or generation_used.stdout | int >= resilience_host.settings.resilience_password_generation
        message: >-
          The inventory has password generation {{ resilience_host.settings.resilience_password_generation }}, but the hosts use generation
          {{ generation_used.stdout }}. The playbook configure does not change passwords
        next_playbook: rotate_passwords
      when: not (ansible_check_mode and resilience_configure_report | default(false) | bool)

- name: Change the configuration, so that the hosts undo a bad change
  ansible.builtin.import_playbook: plays/configuration_trial.yml
  vars:
    trial_playbook: configure
    trial_cluster: "{{ resilience_cluster | default('') }}"

- name: Plan the restart of the primary
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Plan the switchover that restarts the primary
      ansible.builtin.include_tasks: tasks/switchover/plan_switchover.yml
      when: ansible_check_mode and cluster.primary is not none and hostvars[cluster.primary].postgresql_restart_plan.switches | default(false)

    # With approvals, the switchover needs one of its own. Then the last play names its command.
    - name: Decide whether the primary restarts through a switchover
      ansible.builtin.add_host:
        name: "{{ cluster.primary }}"
        groups: "resilience_switched_{{ resilience_cluster }}"
      changed_when: false
      when:
        - not ansible_check_mode
        - hostvars[cluster.primary].postgresql_restart_plan.switches | default(false)
        # The plan compares texts. If the primary got new files, PostgreSQL has said whether it needs a restart.
        - (hostvars[cluster.primary].configure_held | default({})).waiting | default(['planned']) | length > 0
        - resilience_approval_mode | default('none') == 'none'

    - name: Record a new resilience_protection for later recoveries
      ansible.builtin.include_tasks: tasks/commits/update_protection.yml
      vars:
        observers: "{{ resilience_layout.observers + resilience_layout.deputies }}"
      when: not ansible_check_mode and cluster.engine == 'manual'

# All hosts keep their new files by now. With its old files, the old primary could not follow the new one.
- name: Restart the primary as a standby through a switchover
  ansible.builtin.import_playbook: switchover.yml
  when: "'resilience_switched_' ~ resilience_cluster in groups"

- name: Report members whose settings wait for a restart
  hosts: "resilience_members_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Show which members must restart PostgreSQL, and the next command
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: restarts.yml
      vars:
        postgresql_restart_allowed: false
        __postgresql_restart_playbook: configure
      when: not ansible_check_mode
