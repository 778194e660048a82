---
# Purpose, examples and inputs: rotate_passwords.meta.yml
- name: Check that the password rotation is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: rotate_passwords

- name: Check that the cluster is healthy before its passwords change
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: 15
      register: cluster

    - name: Check that the cluster is healthy before its passwords change
      fraiseql.resilience.require:
        that: cluster.verdict == 'passed' or ansible_check_mode and cluster.primary is not none
        message: >-
          {{ resilience_cluster }} must be healthy before its passwords change. Found: {{ cluster.hazards | map(attribute='detail') |
          join('; ') }}
        next_playbook: "{{ cluster.hazards | map(attribute='playbook') | first | default('detect') }}"

- name: Plan which login roles get the new passwords
  hosts: "resilience_members_{{ resilience_cluster | default('') }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  max_fail_percentage: 0
  check_mode: true
  vars:
    primary: "{{ hostvars[resilience_layout.observer].cluster.primary }}"
  tasks:
    - name: Compare the passwords of the inventory with those in PostgreSQL
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: accounts.yml
        public: true
      when: inventory_hostname == primary

    - name: Find the roles with the earlier passwords
      fraiseql.resilience.postgresql_accounts:
        roles: "{{ __postgresql_turns.former }}"
      register: former
      when: inventory_hostname == primary

    - name: Store the names of the login roles in a variable
      ansible.builtin.set_fact:
        password_turn:
          present: "{{ __postgresql_turns.present | map(attribute='name') }}"
          earlier: "{{ former.changed_accounts | intersect(__postgresql_turns.former | map(attribute='name')) }}"
          replaced_by: "{{ __postgresql_turns.replaced_by }}"
      when: inventory_hostname == primary

    - name: Check that the inventory has a new password generation
      fraiseql.resilience.require:
        that: inventory_hostname != primary or password_turn.present | length > 0
        message: >-
          The inventory has no new passwords: resilience_password_generation is 1, and no entry of gateway_users has a
          password_generation above 1
        kind: input
        next_step: set the new passwords, and increase the generation by one

    # Programs log in with the present password of these roles.
    - name: Check that no password in use would be replaced
      fraiseql.resilience.require:
        that: inventory_hostname != primary or __postgresql_accounted.replaced_passwords | length == 0
        message: >-
          Clients would fail, because these roles are in use with another password than in the inventory:
          {{ __postgresql_accounted.replaced_passwords | default([]) | join(', ') }}
        kind: input
        next_step: >-
          if an earlier rotation was interrupted, set the passwords of that rotation again and run this command. Otherwise, increase the
          generation of the new passwords by one

- name: Start the probe clients before the passwords change
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Start the probe clients that write to the cluster
      ansible.builtin.include_tasks: tasks/common/start_probe.yml
      when: not ansible_check_mode

# If this run is killed, each login that a member's files name already works.
- name: Create the new login roles
  hosts: "resilience_members_{{ resilience_cluster | default('') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    observer: "{{ resilience_layout.observer }}"
  tasks:
    - name: Create the login roles that the members will use
      ansible.builtin.include_tasks: tasks/common/create_logins.yml
      when: not ansible_check_mode and inventory_hostname == hostvars[observer].cluster.primary

    - name: Write the new password file for replication
      ansible.builtin.include_role:
        name: fraiseql.resilience.replication
        tasks_from: passfile.yml
      when: not ansible_check_mode and hostvars[observer].cluster.engine == 'manual'

- name: Let every program use the new login roles
  ansible.builtin.import_playbook: site.yml
  vars:
    resilience_site_trial: false
  when: not ansible_check_mode

- name: Check that every host has the new passwords
  ansible.builtin.import_playbook: plays/none_lost.yml
  vars:
    needed_hosts: "{{ groups[resilience_cluster | default('')] | default([]) }}"
    without_them: the earlier passwords stay valid beside the new ones

- name: Let the probe clients log in with the new password
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Let the probe clients log in with the new password
      fraiseql.resilience.recovery_probe:
        state: reconnected
      when: not ansible_check_mode

- name: Find clients that still use an earlier password
  hosts: "{{ resilience_cluster | default('unnamed') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars: &run
    observer: "{{ resilience_layout.observer }}"
    primary: "{{ hostvars[observer].cluster.primary }}"
    turn: "{{ hostvars[primary].password_turn }}"
    is_gateway: "{{ inventory_hostname in resilience_layout.gateways }}"
    is_member: "{{ inventory_hostname in resilience_layout.members }}"
  tasks:
    - name: Find clients that still use an earlier password
      ansible.builtin.include_tasks: tasks/rotate_passwords/find_old_logins.yml
      when: not ansible_check_mode

- name: Refuse the earlier passwords
  hosts: "{{ resilience_cluster | default('unnamed') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    <<: *run
    in_use: "{{ groups[resilience_cluster] | map('extract', hostvars) | map(attribute='passwords_used', default=[]) | flatten | unique }}"
  tasks:
    - name: Refuse the earlier passwords, and check that every server refuses them
      ansible.builtin.include_tasks: tasks/rotate_passwords/try_old_passwords.yml
      when: not ansible_check_mode

- name: Check that no client failed while the passwords changed
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars: *run
  tasks:
    # Here, because the skipped tasks of the playbook site would hide it.
    - name: Show which roles get the new passwords
      ansible.builtin.debug:
        msg: >-
          Programs will log in as {{ turn.present | join(', ') }}, with the new passwords. After that, PostgreSQL refuses
          {{ turn.earlier | join(', ') | default('no other role, because an earlier run did that', true) }}
      register: result_lines
      when: ansible_check_mode

    - name: Wait until standbys stream and archiving works
      ansible.builtin.include_tasks: tasks/common/await_redundancy.yml
      when: not ansible_check_mode

    - name: Check the result of the password rotation and sign its evidence
      ansible.builtin.include_tasks: tasks/common/judge.yml
      when: not ansible_check_mode
      vars:
        outage_expected: false
        failures_allowed: false
        required_phases: []
        more_checks: >-
          {{ groups[resilience_cluster] | map('extract', hostvars) | selectattr('passwords_check', 'defined')
             | map(attribute='passwords_check') }}
        not_tested:
          - "Programs that were not connected during the rotation"
