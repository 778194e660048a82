---
# Purpose, examples and inputs: rejoin.meta.yml
- name: Check that the rejoin is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: rejoin

- name: Find the members that must rejoin
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Wait until no earlier switchover pauses clients
      ansible.builtin.include_tasks: tasks/switchover/await_resume.yml

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster

    - name: Wait until an earlier switchover ends
      ansible.builtin.include_tasks: tasks/switchover/await_switchover.yml
      when: cluster.primary is none

    - name: Check that the cluster has exactly one primary
      fraiseql.resilience.require:
        that: cluster.primary is not none
        message: >-
          A member can rejoin only a cluster with exactly one primary. Found:
          {{ cluster.hazards | map(attribute='detail') | join('; ') }}
        next_playbook: "{{ cluster.hazards | map(attribute='playbook') | first | default('detect') }}"

    - name: Check that the primary does not come from an unfinished restore
      ansible.builtin.include_tasks: tasks/restore/find_unfinished_restore.yml

    - name: Check that Patroni is not paused
      fraiseql.resilience.require:
        that: cluster.engine != 'patroni' or not cluster.patroni.paused
        message: Patroni is paused, so it starts no member, and does not fail over. A person or a killed restore has paused it
        next_step: resume Patroni, then run this command again
        next_shell: patronictl --config-file {{ resilience_patroni_config | default('/etc/patroni/config.yml', true) }} resume
        next_host: "{{ cluster.primary }}"
        next_variables: {}

    - name: Check that the rejoin gives up no newer history
      ansible.builtin.include_tasks: tasks/rejoin/check_history.yml

    - name: Let gateways use a primary that is still marked as fenced
      ansible.builtin.include_tasks: tasks/common/unfence_primary.yml
      vars:
        unasked: "{{ history_unasked | intersect(cluster.members | map(attribute='name')) }}"

    # A host whose setup is incomplete may stream, but everything that is set up after the restore is missing. The old primary of a
    # killed switchover streams, too, but its slots retain WAL. A standby that lost power during its fencing streams, but gets no client.
    - name: Find standbys that an earlier run did not finish
      fraiseql.resilience.shell_info:
        cmd: >-
          if [ -e /var/lib/fraiseql-resilience/incomplete ] || [ -e /var/lib/fraiseql-resilience/fenced ] ||
          grep -qs '"state": "stopped"' /var/lib/fraiseql-resilience/demotion.json;
          then echo incomplete; fi
      delegate_to: "{{ item.name }}"
      loop: "{{ cluster.members | default([]) | rejectattr('name', '==', cluster.primary | default(none)) | selectattr('ssh_answers') }}"
      loop_control:
        label: "{{ item.name }}"
      ignore_unreachable: true
      register: unfinished

    - name: List the members that must rejoin
      ansible.builtin.set_fact:
        returning: >-
          {{ cluster.members | rejectattr('name', '==', cluster.primary) | selectattr('receiving_from', 'none') | map(attribute='name')
             | union(unfinished.results | selectattr('stdout', 'defined') | selectattr('stdout', '==', 'incomplete') | map(attribute='item.name')) }}

    - name: Show the plan of the rejoin
      ansible.builtin.debug:
        msg: >-
          {{ returning | join(', ') | default('no member', true) }} would rejoin and follow
          {{ cluster.primary }} on timeline {{ cluster.timeline }}
      register: result_lines
      when: ansible_check_mode

    # This is a list, because a group would keep the hosts of an earlier rejoin in the same run.
    - name: Store in a variable which hosts must rejoin
      ansible.builtin.set_fact:
        rejoining: "{{ returning }}"
        leaderless: "{{ [cluster.primary] if cluster.engine == 'patroni' and cluster.patroni.leader is none and not ansible_check_mode else [] }}"
      delegate_to: localhost
      delegate_facts: true

# Standbys follow only a leader.
- name: Let Patroni manage the primary again
  hosts: "{{ hostvars.localhost.leaderless | default([]) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  vars:
    observed: "{{ hostvars[resilience_layout.observer] }}"
  tasks:
    - name: Complete the handover of a killed restore to Patroni
      when: not observed.cluster.patroni.seen and 'restored' in observed.fence_marks.results | default([]) | map(attribute='stdout', default='')
      block:
        - name: Create missing roles and set their current passwords
          ansible.builtin.include_role:
            name: fraiseql.resilience.postgresql
            tasks_from: accounts.yml

        - name: Start Patroni on the restored member
          ansible.builtin.include_tasks: tasks/engine_patroni/start_restored.yml

    - name: Start Patroni on the primary
      fraiseql.resilience.units:
        names: ["{{ resilience_host.settings.resilience_patroni_unit }}"]

- name: Rejoin the missing members
  hosts: "{{ hostvars.localhost.rejoining | default([]) }}"
  gather_facts: false
  vars:
    observer: "{{ resilience_layout.observer }}"
  tasks:
    # If Ansible reached none of these hosts, it would end the run here. The last play names the hosts that did not rejoin.
    - name: Read the host's Debian release
      ansible.builtin.setup:
        gather_subset: ["!all", "!min", distribution]
      ignore_unreachable: true
      register: reached

    - name: Skip a host that Ansible cannot reach
      ansible.builtin.meta: end_host
      when: reached.unreachable | default(false)

    - name: Check whether the host is already set up as a member
      ansible.builtin.include_tasks: tasks/new_host/detect_new_host.yml

    - name: Check that the setup replaces no files of other software
      ansible.builtin.include_tasks: tasks/new_host/survey_host.yml

    - name: Make the member a standby of the primary
      ansible.builtin.include_tasks: tasks/engine_{{ hostvars[observer].cluster.engine }}/rejoin_member.yml

- name: Find members that do not stream from the primary
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: End the rejoin here in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        # With the engine manual, each member has already waited for its stream.
        healthy_within: "{{ resilience_rejoin_patience_seconds | default(20) if cluster.engine == 'patroni' else 0 }}"
      register: cluster

    # In check mode, the groups of these plays have no hosts.
    - name: List members that do not stream and hosts with incomplete setup
      ansible.builtin.set_fact:
        rejoined:
          diverged: >-
            {{ cluster.members | rejectattr('name', '==', cluster.primary) | selectattr('receiving_from', 'none') | map(attribute='name')
               | difference(away) }}
          new: >-
            {{ returning | map('extract', hostvars) | selectattr('new_host', 'defined') | selectattr('new_host')
               | map(attribute='inventory_hostname') }}
          unreachable: "{{ away }}"
          refused: >-
            {{ returning | map('extract', hostvars) | selectattr('back.failed', 'defined') | selectattr('back.failed')
               | map(attribute='inventory_hostname') }}
      delegate_to: localhost
      delegate_facts: true
      vars: &away
        away: "{{ returning | map('extract', hostvars) | selectattr('reached.unreachable', 'defined') | map(attribute='inventory_hostname') }}"

# One at a time, so that a restore that does not help costs the data of only one standby.
- name: Rebuild members that cannot follow the primary
  hosts: "{{ hostvars.localhost.rejoined.diverged | default([]) }}"
  gather_facts: false
  serial: 1
  vars:
    observer: "{{ resilience_layout.observer }}"
  tasks:
    - name: Replace the data of the diverged member
      ansible.builtin.include_tasks: tasks/engine_{{ hostvars[observer].cluster.engine }}/rebuild.yml

- name: Restore redundancy and archiving after the rejoin
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Ask the silent repositories again
      fraiseql.resilience.history_info:
      delegate_to: "{{ cluster.primary | default(inventory_hostname, true) }}"
      register: asked_again
      when: history.witnesses | selectattr('timeline', 'none') | length > 0 and not ansible_check_mode

    - name: Store in a variable which repositories do not answer
      ansible.builtin.set_fact:
        silent_repositories: "{{ asked_again.witnesses | default([]) | selectattr('timeline', 'none') | map(attribute='name') }}"

    - name: Archive WAL to the returned repository host again
      ansible.builtin.include_tasks: tasks/rejoin/repair_repositories.yml

    - name: End the rejoin here in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    - name: Restore the order in which members look for the primary
      ansible.builtin.include_tasks: tasks/commits/reorder_senders.yml
      vars:
        all_back: true
        gone: &gone "{{ hostvars.localhost.rejoined.unreachable | union(hostvars.localhost.rejoined.refused) }}"

    - name: Wait until every member streams and archiving works
      ansible.builtin.include_tasks: tasks/common/await_redundancy.yml
      vars:
        repository_lost: "{{ 1 not in (repositories.results | first).repositories or silent_repositories | length > 0 }}"
        gone: *gone

    - name: Let the fast failover fence a primary again
      fraiseql.resilience.patroni:
        state: rearmed
      delegate_to: "{{ cluster.primary | default(inventory_hostname, true) }}"
      when: resilience_layout.fast_failover and gone | length == 0
      vars:
        gone: *gone

    # A lost primary may have archived its last segments to only one repository, or to none.
    - name: Copy missing WAL from other repositories, or from the primary
      fraiseql.resilience.pgbackrest_repository:
        stanza: "{{ resilience_layout.stanza }}"
        repo: "{{ item }}"
        state: present
        refill_from: "{{ used }}"
        refill: true
      delegate_to: "{{ cluster.primary | default(inventory_hostname, true) }}"
      vars:
        used: >-
          {{ repositories.results | selectattr('item', '==', cluster.primary) | map(attribute='repositories') | first | default([])
             | intersect(resilience_layout.repos) }}
      when: silent_repositories | length == 0
      loop: "{{ used }}"

- name: Complete the setup of new members
  hosts: "{{ hostvars.localhost.rejoined.new | default([]) }}"
  gather_facts: false
  tasks:
    - name: Set up verification and monitoring on the new member
      ansible.builtin.include_tasks: tasks/new_host/complete_host.yml

# The last play prints the advice of a member that has refused.
- name: Check that no member was lost on the way
  ansible.builtin.import_playbook: plays/none_lost.yml
  vars:
    needed_hosts: "{{ hostvars.localhost.rejoining | default([]) | difference(hostvars.localhost.rejoined.refused | default([])) }}"
    without_them: the rejoin is not complete

- name: Sign the evidence of the rejoin
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    cut_off: "{{ repositories.results | selectattr('left_out', 'defined') | selectattr('left_out') | map(attribute='item') }}"
  tasks:
    - name: Name the members that still leave out a repository
      ansible.builtin.debug:
        msg: >-
          WARNING: {{ cut_off | join(' and ') }} cannot reach a repository, so it stays left out there. Next: repair the repository that
          the playbook status names, or the connection to it, then run this command again.
      register: result_lines
      when: not ansible_check_mode and cut_off | length > 0

    - name: Count the rows that this run has set aside
      ansible.builtin.include_tasks: tasks/rejoin/count_rows.yml
      when: not ansible_check_mode

    # The other members have rejoined by now. The advice is that of the member's own error.
    - name: Check that every reachable member has rejoined
      fraiseql.resilience.require:
        that: refused | length == 0
        message: "{{ refused | join(' and ') }} did not rejoin: {{ error.problem | default(error.msg) | default('') }}"
        next_step: "{{ error.next_step | default(omit) }}"
        next_playbook: "{{ error.next_playbook | default(omit) }}"
        next_variables: "{{ error.next_variables | default(omit) }}"
        next_shell: "{{ error.next_shell | default(omit) }}"
        next_host: "{{ error.next_host | default(refused | first | default(omit)) }}"
        changed: true
      vars:
        refused: "{{ hostvars.localhost.rejoined.refused }}"
        error: "{{ refused | map('extract', hostvars, 'back') | first | default({}) }}"
      when: not ansible_check_mode

    - name: Check that no member's host was unreachable
      fraiseql.resilience.require:
        that: away | length == 0
        message: "{{ away | join(' and ') }} did not rejoin, because Ansible cannot reach {{ 'its host' if away | length == 1 else 'their hosts' }}"
        next_step: >-
          switch {{ away | join(' and ') }} on or repair the connection, then run this command again. If a host is lost for good, remove
          it from the inventory first
        next_variables: {}
        changed: true
      vars: *away
      when: not hostvars.localhost.resilience_evidence.joined

    # This also spends the approval.
    - name: Sign the rejoin's evidence unless it is part of a drill
      fraiseql.resilience.evidence:
        state: sealed
        report:
          checks: "{{ [streams] + hostvars.localhost.set_aside.checks }}"
          not_tested: >-
            {{ ['Whether clients noticed that members were missing']
               + (['Archiving, because ' ~ silent_repositories | join(' and ') ~ ' gave no answer'] if silent_repositories else [])
               + cut_off | map('regex_replace', '^(.+)$', 'Archiving from \1 to a repository that it cannot reach')
               + hostvars.localhost.set_aside.not_tested
               + (['Rows that only a member had which Patroni has rewound'] if cluster.engine == 'patroni'
                  and (resilience_host.settings.resilience_patroni_config or cluster.patroni.version is version('3.0.3', '<')) else []) }}
      vars:
        streams:
          name: every_member_streams
          verdict: "{{ cluster.verdict }}"
          reason: "{{ cluster.hazards | map(attribute='detail') | join('; ') | default('every member streams from ' ~ cluster.primary, true) }}"
      when: not hostvars.localhost.resilience_evidence.joined and not ansible_check_mode

    - name: Copy the evidence to the repository host
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml

    - name: Check that no acknowledged row has left the database
      ansible.builtin.include_tasks: tasks/rejoin/require_accepted_loss.yml
      when: not hostvars.localhost.resilience_evidence.joined and not ansible_check_mode
