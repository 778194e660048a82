---
# Purpose, examples and inputs: site.meta.yml
- name: Check the variables and the hosts of the cluster
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [always]
  pre_tasks:
    - name: Describe the cluster, and check its hosts and secrets
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: "{{ step }}"
      loop: [describe.yml, secrets.yml]
      loop_control:
        loop_var: step
      vars:
        __resilience_checked_role: ""
  roles:
    - fraiseql.resilience.cluster
  tasks:
    - name: Check that the host belongs to no other cluster
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: sole.yml

    # Without this, the host would undo the changes of this run at the deadline.
    - name: Undo an interrupted configuration change
      fraiseql.resilience.configuration:
        state: returned

    - name: Plan the adoption of a running cluster
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: adoption.yml
      when: resilience_adopt | default('', true) | string | length > 0 or ['adopted', 'adopting'] | intersect(__resilience_told) | length > 0

    - name: Find the roles that have something to do
      ansible.builtin.import_tasks: tasks/site/find_roles.yml

    - name: Check what the setup needs from outside of the hosts
      ansible.builtin.include_tasks: tasks/site/check_prerequisites.yml
      vars:
        site_new_hosts: >-
          {{ ansible_play_hosts | map('extract', hostvars) | rejectattr('__resilience_known.stdout', 'contains', '"cluster"')
             | map(attribute='inventory_hostname') }}
      when: hostvars.localhost.site_plan.any | default([]) | length > 0

    - name: Check that the setup replaces no files of other software
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: survey.yml
      when: site_roles | length > 0

    - name: Save the original configuration of an adopted cluster
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: adoption_begun.yml
      when: __resilience_adoption is defined

- name: Change the configuration of a running cluster as the playbook configure does
  ansible.builtin.import_playbook: plays/site_trial.yml

- name: Set up etcd for Patroni
  hosts: "{{ hostvars.localhost.site_plan.etcd | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  roles:
    - fraiseql.resilience.etcd

- name: Set up PostgreSQL on the members
  hosts: "{{ hostvars.localhost.site_plan.postgresql | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  roles:
    - role: fraiseql.resilience.postgresql
      vars:
        __postgresql_restarts_here: false

- name: Set up pgBackRest on members and repository hosts
  hosts: "{{ hostvars.localhost.site_plan.pgbackrest | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  roles:
    - fraiseql.resilience.pgbackrest
  tasks:
    # Before the first backup, which would otherwise contain the earlier values of ALTER SYSTEM.
    - name: Move an adopted cluster to the collection's replication and archive
      ansible.builtin.include_tasks: tasks/site/hand_over.yml
      when: not ansible_check_mode and __resilience_adoption.adopts | default(false)

- name: Take the first backups of the cluster
  hosts: "{{ hostvars.localhost.site_plan.pgbackrest | default([]) }}"
  gather_facts: false
  tasks:
    - name: Find the primary if the cluster has no repository host
      fraiseql.resilience.shell_info:
        cmd: >-
          runuser --user=postgres -- timeout 10 psql -XAtqw --dbname='dbname=postgres options=-csearch_path=pg_catalog'
          --port={{ resilience_host.settings.resilience_postgresql_port }} --command='SELECT pg_is_in_recovery()' || true
      register: site_recovers
      when: not resilience_layout.repository_host

    - name: Create the pgBackRest stanza and take missing full backups
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
        tasks_from: stanza.yml
      when: inventory_hostname == resilience_layout.repository_host or site_recovers.stdout | default('') == 'f'

# Before Patroni logs in: it does not understand how etcd 3.5 says that authentication is off. A Patroni that still runs without a password
# keeps its primary until it has the password (failsafe_mode). No file shows this state, so the play always runs.
- name: Turn on authentication in etcd
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Turn on authentication in etcd
      ansible.builtin.include_role:
        name: fraiseql.resilience.etcd
        tasks_from: login.yml
      when: not ansible_check_mode and 'etcd' in resilience_host.roles

- name: Set up replication on the members
  hosts: "{{ hostvars.localhost.site_plan.replication | default([]) }}"
  gather_facts: false
  roles:
    - fraiseql.resilience.replication

- name: Set up Patroni on the members
  hosts: "{{ hostvars.localhost.site_plan.patroni | default([]) }}"
  gather_facts: false
  roles:
    - fraiseql.resilience.patroni

- name: Set up the health agent on the members
  hosts: "{{ hostvars.localhost.site_plan.health | default([]) | select('in', hostvars.localhost.site_members | default([])) }}"
  gather_facts: false
  roles:
    - fraiseql.resilience.health

- name: Check the repositories from the members
  hosts: "{{ hostvars.localhost.site_plan.pgbackrest | default([]) | select('in', hostvars.localhost.site_members | default([])) }}"
  gather_facts: false
  tasks:
    - name: Check the repositories, and complete new ones
      ansible.builtin.include_tasks: tasks/site/check_repositories.yml
      when: not ansible_check_mode

- name: Set up HAProxy and PgBouncer on the gateways
  hosts: "{{ hostvars.localhost.site_plan.gateway | default([]) }}"
  gather_facts: false
  roles:
    - fraiseql.resilience.gateway

- name: Set up the observers of the cluster
  hosts: "{{ hostvars.localhost.site_plan.observer | default([]) }}"
  gather_facts: false
  roles:
    - fraiseql.resilience.observer

- name: Set up the fast failover
  hosts: "{{ hostvars.localhost.site_plan.fast_failover | default([]) }}"
  gather_facts: false
  tags: [upkeep]
  roles:
    - fraiseql.resilience.fast_failover

- name: Set up the timers of the backups
  hosts: "{{ hostvars.localhost.site_plan.backup | default([]) }}"
  gather_facts: false
  tags: [upkeep]
  roles:
    - fraiseql.resilience.backup

- name: Set up the health agent on gateways, observers and hosts of the application
  hosts: "{{ hostvars.localhost.site_plan.health | default([]) | reject('in', hostvars.localhost.site_members | default([])) }}"
  gather_facts: false
  tags: [upkeep]
  roles:
    - fraiseql.resilience.health

- name: Set up the verification of backups
  hosts: "{{ hostvars.localhost.site_plan.verification | default([]) }}"
  gather_facts: false
  tags: [upkeep]
  roles:
    - fraiseql.resilience.verification

# Before Alertmanager sends it alerts.
- name: Set up the first response to alerts
  hosts: "{{ hostvars.localhost.site_plan.responder | default([]) }}"
  gather_facts: false
  tags: [upkeep]
  roles:
    - fraiseql.resilience.responder

- name: Set up the monitoring of the cluster
  hosts: "{{ hostvars.localhost.site_plan.monitoring | default([]) }}"
  gather_facts: false
  tags: [upkeep]
  roles:
    - fraiseql.resilience.monitoring

- name: Complete the adoption of a running cluster
  hosts: "{{ hostvars.localhost.site_plan.any | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Complete the adoption of the cluster
      ansible.builtin.include_tasks: tasks/site/end_adoption.yml
      when: not ansible_check_mode and __resilience_adoption.adopts | default(false)

    # With --diff, the diffs push the first output of the plan off the screen.
    - name: Show the plan of the adoption again
      ansible.builtin.debug:
        msg: "{{ __resilience_adoption_shown.msg }}"
      register: result_lines
      when: ansible_check_mode and __resilience_adoption_shown.msg is defined

- name: Record how the cluster is set up
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  roles:
    - fraiseql.resilience.cluster
  tasks:
    - name: Record how the cluster is set up
      ansible.builtin.import_tasks: tasks/site/record_setup.yml

- name: Check that no member is missing before a restart
  ansible.builtin.import_playbook: plays/none_lost.yml
  vars:
    needed_hosts: "{{ hostvars.localhost.site_members | default([]) }}"
    without_them: the setup is not complete, and this run restarts no other member

- name: Restart members, or show which wait for a restart
  hosts: "{{ hostvars.localhost.site_members | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Restart members one by one if postgresql_restart_allowed is true
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: restarts.yml
      vars:
        __postgresql_skipped: "{{ 'postgresql' not in site_roles }}"

# This play is last: an application that does not start must not prevent the setup of the cluster.
- name: Set up the application on one host after the other
  hosts: "{{ hostvars.localhost.site_plan.application | default([]) }}"
  gather_facts: false
  serial: 1
  roles:
    - fraiseql.resilience.application
