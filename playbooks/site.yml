---
# Purpose, examples and inputs: site.meta.yml
- name: Check the variables and the hosts of the cluster
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  tags: [always]
  pre_tasks:
    - name: Check that the host's secrets are set
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: secrets.yml
  roles:
    - fraiseql.resilience.cluster
  tasks:
    - name: Check that the cluster has the hosts that each role needs
      fraiseql.resilience.require:
        that: __resilience_placed | fraiseql.resilience.layout_problem | length == 0
        message: "{{ __resilience_placed | fraiseql.resilience.layout_problem }}"
        kind: input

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

    - name: Check that the setup replaces no files of other software
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: survey.yml

    - name: Save the original configuration of an adopted cluster
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: adoption_begun.yml
      when: __resilience_adoption is defined

- name: Change the configuration of a running cluster as the playbook configure does
  ansible.builtin.import_playbook: plays/site_trial.yml

- name: Set up etcd for Patroni
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Set up etcd for Patroni
      ansible.builtin.include_role:
        name: fraiseql.resilience.etcd
      when: >-
        resilience_ha_engine | default('manual') == 'patroni'
        and inventory_hostname in groups[resilience_etcd_group | default('etcd')] | default([])

- name: Set up PostgreSQL on the members
  hosts: "{{ resilience_cluster | default('all') }}:&{{ resilience_members_group | default('members') }}"
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: fraiseql.resilience.postgresql
      vars:
        __postgresql_restarts_here: false

- name: Set up pgBackRest on members and repository hosts
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Set up archiving and backups with pgBackRest
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
      when: >-
        inventory_hostname in groups[resilience_members_group | default('members')]
        or inventory_hostname in groups[resilience_repositories_group | default('repositories')] | default([])

    # Before the first backup, which would otherwise contain the earlier values of ALTER SYSTEM.
    - name: Move an adopted cluster to the collection's replication and archive
      ansible.builtin.include_tasks: tasks/site/hand_over.yml
      when: not ansible_check_mode and __resilience_adoption.adopts | default(false)

- name: Take the first backups of the cluster
  hosts: "{{ resilience_cluster | default('all') }}:&{{ resilience_repositories_group | default('repositories') }}"
  gather_facts: false
  tasks:
    - name: Create the pgBackRest stanza and take missing full backups
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
        tasks_from: stanza.yml

# Before Patroni logs in: it does not understand how etcd of Debian 13 says that authentication is off. A Patroni that still runs without
# a password keeps its primary until it has the password (failsafe_mode).
- name: Turn on authentication in etcd
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Turn on authentication in etcd
      ansible.builtin.include_role:
        name: fraiseql.resilience.etcd
        tasks_from: login.yml
      when: >-
        not ansible_check_mode and resilience_ha_engine | default('manual') == 'patroni'
        and inventory_hostname in groups[resilience_etcd_group | default('etcd')] | default([])

- name: Set up replication and the health agent on the members
  hosts: "{{ resilience_cluster | default('all') }}:&{{ resilience_members_group | default('members') }}"
  gather_facts: false
  pre_tasks:
    - name: Set up replication, or Patroni if it manages the cluster
      ansible.builtin.include_role:
        name: "fraiseql.resilience.{{ {'manual': 'replication', 'patroni': 'patroni'}[resilience_ha_engine | default('manual')] }}"
  roles:
    - fraiseql.resilience.health
  tasks:
    - name: Check that every member reaches every repository
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_stanza }}"
        state: checked
        # Only the primary can check archiving. The other hosts check that they can read every repository.
        check: "{{ (__replication_answer.stdout | from_json).primary and not __resilience_unarchived }}"
      when: not ansible_check_mode

- name: Set up HAProxy and PgBouncer on the gateways
  # Without gateways in the inventory, this play has no hosts.
  hosts: >-
    {{ resilience_cluster | default('all') }}:{{ [resilience_gateways_group | default('gateways')] | select('in', groups)
       | map('regex_replace', '^', '&') | join | default('!all', true) }}
  gather_facts: false
  roles:
    - fraiseql.resilience.gateway
  tasks:
    - name: Keep the gateway's address for the result
      ansible.builtin.set_stats:
        data:
          resilience_result: ["Applications connect to {{ resilience_cluster }} with: host={{ resilience_address }} port={{ gateway_port }}"]

- name: Copy missing timeline history files to new repositories
  hosts: "{{ resilience_cluster | default('all') }}:&{{ resilience_members_group | default('members') }}"
  gather_facts: false
  tasks:
    - name: Copy missing timeline history files to each repository
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
        tasks_from: histories.yml
      when:
        - not ansible_check_mode
        - pgbackrest_s3_endpoint | default('') | length > 0
        - not __postgresql_unarchived | default(false)
        - (__replication_answer.stdout | from_json).primary

- name: Set up the observers of the cluster
  hosts: "{{ resilience_cluster | default('all') }}:&{{ resilience_observers_group | default('observers') }}"
  gather_facts: false
  roles:
    - fraiseql.resilience.observer

- name: Set up the timers of the backups
  hosts: "{{ resilience_cluster | default('all') }}:&{{ resilience_repositories_group | default('repositories') }}"
  gather_facts: false
  tags: [upkeep]
  roles:
    - fraiseql.resilience.backup

- name: Set up the health agent on gateways, observers and hosts of the application
  hosts: "{{ resilience_cluster | default('all') }}:!{{ resilience_members_group | default('members') }}"
  gather_facts: false
  tags: [upkeep]
  tasks:
    - name: Set up the health agent
      ansible.builtin.include_role:
        name: fraiseql.resilience.health
      when: >-
        inventory_hostname in groups[resilience_gateways_group | default('gateways')] | default([])
        or inventory_hostname in groups[resilience_observers_group | default('observers')] | default([])
        or inventory_hostname in groups[resilience_applications_group | default('applications')] | default([])

- name: Set up the verification of backups
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  tags: [upkeep]
  tasks:
    - name: Set up the timers that verify backups
      ansible.builtin.include_role:
        name: fraiseql.resilience.verification
      when: >-
        inventory_hostname in groups[resilience_members_group | default('members')]
        or inventory_hostname in groups[resilience_repositories_group | default('repositories')] | default([])

# Before Alertmanager sends it alerts.
- name: Set up the first response to alerts
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  tags: [upkeep]
  tasks:
    - name: Set up the responder
      ansible.builtin.include_role:
        name: fraiseql.resilience.responder
      when: >-
        resilience_monitoring | default(false) | bool and responder_port | default(8010) | int > 0
        and inventory_hostname in (
          groups[resilience_observers_group | default('observers')] | default([])
          + groups[resilience_repositories_group | default('repositories')] | default([]))

- name: Set up the monitoring of the cluster
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  tags: [upkeep]
  tasks:
    - name: Set up exporters, Prometheus and Alertmanager
      ansible.builtin.include_role:
        name: fraiseql.resilience.monitoring
      when: >-
        resilience_monitoring | default(false) | bool
        and inventory_hostname in (
          groups[resilience_members_group | default('members')]
          + groups[resilience_repositories_group | default('repositories')] | default([])
          + groups[resilience_gateways_group | default('gateways')] | default([])
          + groups[resilience_observers_group | default('observers')] | default([])
          + groups[resilience_etcd_group | default('etcd')] | default([]))

- name: Complete the adoption of a running cluster
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Complete the adoption of the cluster
      ansible.builtin.include_tasks: tasks/site/end_adoption.yml
      when: not ansible_check_mode and __resilience_adoption.adopts | default(false)

    # With --diff, the diffs push the first output of the plan off the screen.
    - name: Show the plan of the adoption again
      ansible.builtin.debug:
        msg: "{{ __resilience_adoption_shown.msg }}"
      when: ansible_check_mode and __resilience_adoption_shown.msg is defined

- name: Mark the setup of new hosts as complete
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  tasks:
    - name: Mark the host's setup as complete
      fraiseql.resilience.owned_files:
        files:
          - {dest: /var/lib/fraiseql-resilience/incomplete, state: absent}

- name: Record how the cluster is set up
  hosts: "{{ resilience_cluster | default('all') }}:&{{ resilience_observers_group | default('observers') }}"
  gather_facts: false
  roles:
    - fraiseql.resilience.cluster
  tasks:
    - name: Record how the cluster is set up
      fraiseql.resilience.files:
        files:
          - {dest: "{{ __resilience_layout_file }}", content: "{{ __resilience_layout | to_json }}\n"}

    - name: Protect commits again if a recovery let them go on without a standby
      ansible.builtin.include_tasks: tasks/commits/update_protection.yml
      vars:
        observers: ["{{ inventory_hostname }}"]
      when: not ansible_check_mode and resilience_ha_engine == 'manual'

- name: Report clusters without monitoring
  hosts: "{{ resilience_cluster | default('all') }}:&{{ resilience_members_group | default('members') }}"
  gather_facts: false
  tasks:
    - name: Report clusters without monitoring
      run_once: true
      ansible.builtin.debug:
        msg: >-
          No person is paged when {{ silent | join(', ') }} fails or a backup does not pass, because resilience_monitoring is false.
          Next: set resilience_monitoring and monitoring_receivers in the inventory, and run the playbook site again.
      vars:
        silent: >-
          {%- set found = [] -%}
          {%- for host in groups[resilience_members_group | default('members')] | default([]) -%}
          {%- if not hostvars[host].resilience_monitoring | default(false) | bool -%}
          {%- set _ = found.append(hostvars[host].resilience_cluster | default(host)) -%}
          {%- endif -%}
          {%- endfor -%}
          {{ found | unique }}
      when: silent | length > 0

- name: Restart members, or show which wait for a restart
  hosts: "{{ resilience_cluster | default('all') }}:&{{ resilience_members_group | default('members') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Restart members one by one if postgresql_restart_allowed is true
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: restarts.yml

# This play is last: an application that does not start must not prevent the setup of the cluster.
- name: Set up the application on one host after the other
  hosts: >-
    {{ resilience_cluster | default('all') }}:{{ [resilience_applications_group | default('applications')] | select('in', groups)
       | map('regex_replace', '^', '&') | join | default('!all', true) }}
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  roles:
    - fraiseql.resilience.application
