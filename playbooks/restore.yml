---
# Purpose, examples and inputs: restore.meta.yml
- name: Check that the restore is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: restore

- name: Check that the requested restore is possible
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Set up the observer if its host is new
      ansible.builtin.include_tasks: tasks/restore/replace_host.yml
      vars:
        host_function: observer
        host_role: observer

    - name: Require an observer for the plan of the restore
      fraiseql.resilience.require:
        that: not ansible_check_mode or 'descriptor' in setup_marks.stdout_lines
        message: >-
          The observer {{ inventory_hostname }} is a new host, so check mode cannot read the cluster's state. The restore sets up new
          hosts first, and checks its target before it stops a member
        next_step: run the same command again without --check

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster

    - name: Choose the member to restore
      ansible.builtin.include_tasks: tasks/restore/plan_restore.yml

    - name: Archive the newest WAL of the primary
      ansible.builtin.include_tasks: tasks/restore/archive_wal.yml
      when: cluster.primary is not none and not ansible_check_mode

    # These are lists, because a group would keep the hosts of an earlier restore in the same run.
    - name: Store in a variable which hosts the restore needs
      ansible.builtin.set_fact:
        restore_checks: "{{ restore.members }}"
        restore_repositories: "{{ [] if restore.without_repository else resilience_layout.repository_hosts }}"
      delegate_to: localhost
      delegate_facts: true

- name: Prepare the repository host for the restore
  hosts: "{{ hostvars.localhost.restore_repositories | default([]) }}"
  gather_facts: false
  tasks:
    - name: Set up pgBackRest if the repository host is new
      ansible.builtin.include_tasks: tasks/restore/replace_host.yml
      vars:
        host_function: repository
        host_role: pgbackrest

- name: Prepare new hosts for the restore
  hosts: "{{ hostvars.localhost.restore_checks | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Set up PostgreSQL if the host is new
      ansible.builtin.include_tasks: tasks/restore/prepare_member.yml
      vars:
        engine: "{{ hostvars[resilience_layout.observer].cluster.engine }}"

- name: Plan the restore of the cluster
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    prepared: "{{ restore.members | map('extract', hostvars) }}"
    member_is_new: "{{ hostvars[restore.member].new_host }}"
    repository: "{{ resilience_layout.reader }}"
  tasks:
    # If a member was unreachable, Ansible continues with the next plays in spite of any_errors_fatal.
    - name: Check that every member answers
      fraiseql.resilience.require:
        that: silent | length == 0
        message: >-
          There is no answer from {{ silent | join(' and ') }}, and a restore must stop every member before it replaces data
        next_step: >-
          repair the connection to {{ silent | join(' and ') }}, or fence that host and remove it from the inventory, then run this
          command again
        next_variables: {}
      vars:
        silent: "{{ prepared | rejectattr('setup_marks.rc', 'defined') | map(attribute='inventory_hostname') }}"

    - name: Check that etcd has kept its quorum without the lost region
      fraiseql.resilience.patroni:
        state: listed
      delegate_to: "{{ restore.member }}"
      when: cluster.engine == 'patroni' and restore.given_up | length > 0 and not (member_is_new and ansible_check_mode)

    - name: Check that the restore can reach its target
      ansible.builtin.include_tasks: tasks/restore/check_restore.yml

    - name: Check the disk space, repository and target of the restore
      fraiseql.resilience.pgbackrest_restore: &request
        type: "{{ restore.type }}"
        target: "{{ restore.target | default(omit, true) }}"
        exclusive: "{{ restore.exclusive }}"
        # PostgreSQL would follow the newest timeline in the archive, and that may be a second primary's.
        timeline: "{{ window.target.timeline }}"
        repo: "{{ window.target.repo }}"
        set: "{{ window.target.set | default(omit, true) }}"
        keep: "{{ restore.keep }}"
        reuse: "{{ restore.reuse }}"
      delegate_to: "{{ restore.member }}"
      check_mode: true
      changed_when: false
      register: planned
      # In check mode, a replaced host is not a member yet.
      when: not (member_is_new and ansible_check_mode)

    - name: Check that the other members have a directory for each tablespace
      fraiseql.resilience.pgbackrest_restore:
        type: standby
        repo: "{{ planned.repo }}"
        set: "{{ planned.set }}"
        keep: false
        tablespaces: "{{ planned.tablespaces }}"
      delegate_to: "{{ item }}"
      loop: "{{ restore.members | reject('==', restore.member) if planned.tablespaces | default([]) else [] }}"
      check_mode: true
      changed_when: false
      when: not (hostvars[item].new_host and ansible_check_mode)

    - name: Show the plan of the restore
      ansible.builtin.include_tasks: tasks/restore/show_plan.yml

    - name: End the restore here in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    # Start the clients only now, because a refused restore would leave them running.
    - name: Start the probe clients if a primary accepts writes
      when: not hostvars.localhost.resilience_evidence.joined and cluster.primary is not none
      block:
        - name: Start probe clients that measure the outage
          ansible.builtin.include_tasks: tasks/common/start_probe.yml
          vars:
            patience_seconds: 3
      rescue:
        # What prevents their commits may be the reason for the restore.
        - name: Continue without measuring the outage
          ansible.builtin.set_fact:
            resilience_probe: {}

    - name: Record when the restore was decided
      fraiseql.resilience.rto_timer:
        mark: decided
        detail: >-
          {{ restore.member }} is restored from repository {{ planned.repo }} to {{ restore.type }} {{ restore.target }},
          along timeline {{ window.target.timeline }}, {{ (planned.size / 1048576) | round | int }} MB

    - name: Pause Patroni so that it does not fail over
      ansible.builtin.include_tasks: tasks/engine_patroni/pause.yml
      when: cluster.engine == 'patroni'

    # In check mode, the following plays have no hosts.
    - name: Store in a variable which hosts the restore changes
      ansible.builtin.set_fact:
        restoring:
          observer: ["{{ inventory_hostname }}"]
          members: "{{ restore.members }}"
          with_other_logins: "{{ [restore.member] if restore.type != 'default' or resilience_host.settings.resilience_password_generation > 1 else [] }}"
          under_patroni: "{{ [restore.member] if cluster.engine == 'patroni' else [] }}"
          # No play that needs this list runs unless each of them is stopped.
          fenced: "{{ restore.members + ([] if resilience_accept_unfenced | default('', true) else restore.given_up | map(attribute='name')) }}"
          others: "{{ restore.members | reject('==', restore.member) }}"
          new: "{{ new_members }}"
          gateways: >-
            {{ resilience_layout.gateways | map('extract', resilience_layout.hosts) | rejectattr('region', 'in', lost_regions) | map(attribute='name') }}
      vars:
        new_members: "{{ prepared | selectattr('new_host') | map(attribute='inventory_hostname') }}"
        lost_regions: "{{ [resilience_lost_region | string] if resilience_lost_region is defined else [] }}"
      delegate_to: localhost
      delegate_facts: true

- name: Stop PostgreSQL on every member
  hosts: "{{ hostvars.localhost.restoring.members | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Stop and mask PostgreSQL on the member
      fraiseql.resilience.fencing:
        member: "{{ inventory_hostname }}"
        method: host
      register: stopped

- name: Restore the chosen member
  hosts: "{{ hostvars.localhost.restoring.observer | default([]) }}"
  gather_facts: false
  vars:
    repository: "{{ resilience_layout.reader }}"
  tasks:
    # As above: an unreachable member was not stopped, and Ansible continues with the next plays.
    - name: Check that PostgreSQL is stopped on every member
      fraiseql.resilience.require:
        that: running | length == 0
        message: >-
          {{ running | join(', ') }} did not answer, so PostgreSQL could not be stopped there, and no data were replaced. On the other
          members, PostgreSQL is stopped and masked
        next_step: >-
          repair the connection to {{ running | join(' and ') }}, then run this command again{{ cancel }}
        next_variables: {}
        changed: true
      vars:
        # The playbook rejoin needs a primary.
        cancel: >-
          {{ '. To cancel the restore instead, run the playbook rejoin' if running | select('==', cluster.primary) | list else '' }}
        running: >-
          {{ restore.members | map('extract', hostvars) | rejectattr('stopped.verdict', 'defined') | map(attribute='inventory_hostname') }}

    # For tasks/restore/find_unfinished_restore.yml. That mark is removed before any member serves clients, so a stale target is never advised.
    - name: Record the restore's target, or report why not
      block:
        - name: Write the restore's target into the fence mark of the restored member
          fraiseql.resilience.owned_files:
            files:
              - dest: /var/lib/fraiseql-resilience/fenced
                content: "{{ (asked | map('join', '=') | join('\n') if item == restore.member else '') | b64encode }}"
          vars:
            names: "{{ query('ansible.builtin.varnames', '^resilience_(restore_|lost_region$)') }}"
            # The restored member may begin a new timeline before the next run.
            chosen: [[resilience_restore_member, "{{ item }}"], [resilience_restore_timeline, "{{ window.target.timeline }}"]]
            asked: "{{ names | zip(query('ansible.builtin.vars', *names)) | rejectattr('1', 'none') + chosen }}"
          delegate_to: "{{ item }}"
          loop: "{{ restore.members }}"
          register: marked
      rescue:
        # A full disk must not stop the restore.
        - name: Report why the restore's target is not recorded
          ansible.builtin.debug:
            msg: >-
              WARNING: If this run is killed, no playbook can print its command again, so keep that command:
              {{ marked.results | select('failed') | map(attribute='msg') | join('; ') }}

    - name: Fence a lost region
      ansible.builtin.include_tasks: tasks/restore/fence_region.yml

    # Recovery would stop at a repository that cannot say whether it has more WAL, and archiving would wait for it at each segment.
    - name: Stop using repositories that cannot be read
      fraiseql.resilience.pgbackrest_repository:
        stanza: "{{ resilience_layout.stanza }}"
        repo: "{{ item.1 }}"
        state: lost
      delegate_to: "{{ item.0 }}"
      loop: "{{ restore.members | product(promised.left_out) }}"

    - name: Copy missing WAL from pg_receivewal to the restored member
      ansible.builtin.include_tasks: tasks/restore/restore_received_wal.yml

    - name: Restore the member's data from the repository
      fraiseql.resilience.pgbackrest_restore:
        <<: *request
      delegate_to: "{{ restore.member }}"

    - name: Replay WAL up to the restore target and accept writes
      ansible.builtin.include_tasks: tasks/restore/recover.yml

# An earlier state can lack these roles, or have their old passwords. Then neither a standby nor the observer could log in.
- name: Update the collection's PostgreSQL roles in the restored data
  hosts: "{{ hostvars.localhost.restoring.with_other_logins | default([]) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  tasks:
    - name: Create missing roles and set their current passwords
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: "{{ 'logins' if restored_type == 'default' else 'accounts' }}.yml"
      vars:
        restored_type: "{{ hostvars[resilience_layout.observer].restore.type }}"
        __postgresql_primary_now: "{{ inventory_hostname }}"

# Until then, commits wait for the synchronous standby that Patroni had chosen.
- name: Let Patroni manage the restored member again
  hosts: "{{ hostvars.localhost.restoring.under_patroni | default([]) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  tasks:
    - name: Start Patroni on the restored member
      ansible.builtin.include_tasks: tasks/engine_patroni/start_restored.yml

# The segment in which the new timeline begins also exists on the old timeline. A standby that finds only the old copy would replay too
# far.
- name: Wait until every repository has the new timeline
  hosts: "{{ hostvars.localhost.restoring.observer | default([]) }}"
  gather_facts: false
  tasks:
    - name: Wait until every repository has the new timeline
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_layout.stanza }}"
        state: checked
      delegate_to: "{{ restore.member }}"

- name: Build the other members from the repository
  hosts: "{{ hostvars.localhost.restoring.others | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    observed: "{{ hostvars[resilience_layout.observer] }}"
  tasks:
    # Use the same backup. A backup from after the target belongs to the abandoned history.
    - name: Restore the standby's data from the repository
      fraiseql.resilience.pgbackrest_restore:
        type: standby
        repo: "{{ observed.planned.repo }}"
        set: "{{ observed.planned.set }}"
        delta: true
        keep: false
        tablespaces: "{{ observed.planned.tablespaces }}"

    - name: Replay WAL of a time with higher settings
      fraiseql.resilience.recovery_end:
        standby: true
        target_lsn: "{{ observed.recovery.checkpoint_lsn }}"
      when: observed.recovery.checkpoint_lsn is not none

    - name: Allow PostgreSQL to start on the standby
      fraiseql.resilience.fencing:
        member: "{{ inventory_hostname }}"
        method: host
        state: unfenced

    - name: Start PostgreSQL as a standby
      fraiseql.resilience.demotion:
        state: standby

- name: Set up PostgreSQL and replication on new members
  hosts: "{{ hostvars.localhost.restoring.new | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Set up PostgreSQL and replication on the new member
      ansible.builtin.include_role:
        name: "fraiseql.resilience.{{ part }}"
      vars:
        resilience_ha_engine: "{{ hostvars[resilience_layout.observer].cluster.engine }}"
      loop: [postgresql, "{{ 'patroni' if resilience_ha_engine == 'patroni' else 'replication' }}"]
      loop_control:
        loop_var: part

- name: Set up new gateways
  hosts: "{{ hostvars.localhost.restoring.gateways | default([]) }}"
  gather_facts: false
  tasks:
    - name: Set up HAProxy and PgBouncer if the gateway is new
      ansible.builtin.include_tasks: tasks/restore/replace_host.yml
      vars:
        host_function: gateway
        host_role: gateway

- name: Wait for standbys and archiving, and back up the new timeline
  hosts: "{{ hostvars.localhost.restoring.observer | default([]) }}"
  gather_facts: false
  vars:
    repository: "{{ resilience_layout.reader }}"
    left_out: "{{ promised.left_out | difference([1] if repository_host == 'new' else []) }}"
    repository_lost: "{{ 1 in left_out }}"
  tasks:
    - name: Store in a variable which members were not restored
      ansible.builtin.set_fact:
        absent: "{{ restore.given_up | map(attribute='name') + restore.removed }}"

    - name: Make sure that clients can commit
      ansible.builtin.include_tasks: tasks/commits/resume_commits.yml
      vars:
        gone: "{{ absent + (cluster.receivers if repository_lost else []) }}"

    - name: Archive WAL to the new repository host
      ansible.builtin.include_tasks: tasks/restore/start_repository.yml
      when: repository_host == 'new'

    - name: Wait until standbys stream and archiving works
      ansible.builtin.include_tasks: tasks/common/await_redundancy.yml
      vars:
        gone: "{{ absent }}"

    - name: Reach the restored cluster through the gateway
      block:
        - name: Create the probe's tables if the restored data lack them
          fraiseql.resilience.recovery_probe:
            state: prepared
          register: probe_prepared
          until: probe_prepared is succeeded
          retries: 15
          delay: 2
          when: restore.type != 'default' or resilience_probe | default({}) == {}
      rescue:
        # The new timeline needs its backup even if clients cannot reach it. The verdict says so.
        - name: Report why the gateway does not answer
          ansible.builtin.debug:
            var: probe_prepared.msg

    - name: Take a backup on the new timeline
      ansible.builtin.include_tasks: tasks/common/take_first_backup.yml

    - name: Store in a variable which new hosts lack a part of their setup
      ansible.builtin.set_fact:
        restoring: "{{ hostvars.localhost.restoring | combine({'incomplete': incomplete_hosts}) }}"
      vars:
        incomplete_hosts: >-
          {{ groups[resilience_cluster] | map('extract', hostvars) | selectattr('new_host', 'defined') | selectattr('new_host')
             | map(attribute='inventory_hostname') }}
      delegate_to: localhost
      delegate_facts: true

- name: Complete the setup of new hosts
  hosts: "{{ hostvars.localhost.restoring.incomplete | default([]) }}"
  gather_facts: false
  tasks:
    - name: Set up timers, verification and monitoring on the new host
      ansible.builtin.include_tasks: tasks/new_host/complete_host.yml

- name: Check that the new hosts are complete
  ansible.builtin.import_playbook: plays/none_lost.yml
  vars:
    needed_hosts: "{{ hostvars.localhost.restoring.incomplete | default([]) }}"
    without_them: the data are restored, but the setup of the new hosts is not complete
    # A second restore would give up what clients have committed since this one.
    completed_by: site

- name: Judge the restore
  hosts: "{{ hostvars.localhost.restoring.observer | default([]) }}"
  gather_facts: false
  tasks:
    - name: Check the result of the restore unless a drill does it
      ansible.builtin.include_tasks: tasks/restore/judge_restore.yml
      when: not hostvars.localhost.resilience_evidence.joined
