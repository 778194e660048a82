---
# Purpose, examples and inputs: failover.meta.yml
- name: Check that the failover is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: failover

- name: Fail over to a standby
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    repository: "{{ resilience_layout.reader }}"
    with_host: "{{ resilience_layout.repository_host | length > 0 }}"
    repository_there: "{{ with_host and not repository_away }}"
    nested: "{{ hostvars.localhost.resilience_evidence.joined }}"
    unprotected: /var/lib/fraiseql-resilience/unprotected
    in_lost_region: >-
      {{ with_host and resilience_lost_region | default('', true) | string | length > 0
         and resilience_layout.hosts[repository].region == resilience_lost_region | string }}
    repository_away: "{{ in_lost_region or repository_asked.unreachable | default(false) }}"
    readable: "{{ repositories_asked.timelines | map(attribute='repo') | difference([1] if repository_away else []) }}"
    in_use: "{{ resilience_layout.repos | select('in', readable) }}"
    left_out: "{{ resilience_layout.repos | reject('in', readable) }}"
    repository_lost: "{{ 1 in left_out }}"
    with_store: "{{ 2 in resilience_layout.repos }}"
    protection: "{{ resilience_layout.hosts[resilience_layout.members[0]].settings.resilience_protection }}"
    # Also gaps from before the last backup, which do not decide the verdict.
    warnings: >-
      {{ cluster.hazards | map(attribute='detail') | list
         + failover_archive.windows | selectattr('timeline', '==', cluster.timeline) | selectattr('ends_in_gap') | map(attribute='repo')
           | unique | map('regex_replace', '^(.+)$', 'Repository \1 has a gap in its WAL') | list }}
    # Of two copies of the same WAL, use the longer one.
    carried: >-
      {{ (([received | default({})] if repository_there else []) + [ahead | default({})]) | selectattr('packed', 'defined')
         | sort(attribute='ahead_bytes') | last | default({}) }}
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        silent_within: "{{ 0 if resilience_lost_primary | default('', true) or resilience_lost_region | default('', true) else 6 }}"
      register: cluster

    - name: Check that no restore is the cause of the outage
      ansible.builtin.include_tasks: tasks/restore/find_unfinished_restore.yml
      when: cluster.members | selectattr('standing', 'in', ['primary', 'standby']) | length < 2

    # Later checks of the cluster do not wait for these members.
    - name: Store in a variable which members cannot follow, and who promotes
      ansible.builtin.set_fact:
        missing: >-
          {{ (cluster.members | selectattr('standing', 'in', ['unseen', 'refused', 'stalled']) + cluster.members | selectattr('replay_paused'))
             | map(attribute='name') }}
        # Patroni promotes by itself, unless a lost region has taken all members that it may promote.
        by_us: >-
          {{ cluster.engine == 'manual' or resilience_lost_region | default('', true) | string | length > 0
             and not resilience_host.settings.resilience_patroni_config and cluster.primary is none
             and cluster.members | selectattr('standing', '==', 'standby') | selectattr('name', 'in', cluster.patroni.heirs) | length == 0 }}

    - name: Check whether the repository host answers
      fraiseql.resilience.shell_info:
        cmd: "true"
      delegate_to: "{{ repository }}"
      ignore_unreachable: true
      register: repository_asked
      when: with_host and not in_lost_region

    - name: Let Patroni fail over to a standby
      ansible.builtin.include_tasks: tasks/engine_patroni/await_failover.yml
      when: not by_us

    - name: Let gateways use the member that Patroni has promoted
      ansible.builtin.include_tasks: tasks/engine_patroni/unfence_leader.yml
      vars:
        cluster: "{{ taken_over }}"
      when: taken_over.primary is defined

    - name: Check whether an earlier failover already promoted a member
      ansible.builtin.include_tasks: tasks/failover/find_earlier_failover.yml

    - name: Promote a standby unless an earlier failover has already done it
      when: not earlier.stat.exists | default(false) and by_us
      block:
        # A stopped member matters only beside the lost primary, and then that primary or its region is named.
        - name: Read the end of the WAL on restarted standbys and stopped members
          fraiseql.resilience.received_wal:
            state: held
          delegate_to: "{{ item }}"
          loop: >-
            {{ (cluster.members | selectattr('replays_own_wal') + (stopped if named else []))
               | map(attribute='name') | reject('==', resilience_lost_primary | default('')) }}
          vars:
            named: "{{ resilience_lost_primary | default('', true) or resilience_lost_region | default('', true) }}"
            stopped: "{{ cluster.members | selectattr('standing', 'in', ['refused', 'starting']) | selectattr('ssh_answers') }}"
          register: held
          failed_when: false
          ignore_unreachable: true

        - name: Choose the member to promote
          fraiseql.resilience.candidate_info: &choice
            operation: failover
            cluster: "{{ cluster | combine({'receivers': []} if repository_away else {}) }}"
            held: "{{ held.results | default([]) }}"
            protection: "{{ protection }}"
            receiver_region: "{{ resilience_layout.hosts[repository].region if cluster.receivers else omit }}"
            wanted: "{{ resilience_candidate | default('', true) or hostvars.localhost.awx_move.candidate | default(omit, true) }}"
            lost: "{{ resilience_lost_primary | default(omit, true) }}"
            rpo_seconds: "{{ resilience_layout.objectives.rpo_seconds }}"
            accept_loss: "{{ resilience_accept_loss | default(omit, true) }}"
            lost_region: "{{ resilience_lost_region | default(omit, true) }}"
          register: plan

        # Clients wait, so other members are read only if the first choice lacks something.
        - name: Check whether the chosen standby could serve as primary
          ansible.builtin.include_tasks: tasks/common/read_serving.yml
          vars:
            serving_members: "{{ cluster.members | selectattr('name', '==', plan.candidate) + cluster.members }}"
            serving_one_is_enough: true

        - name: Choose another member if the first one could not serve
          fraiseql.resilience.candidate_info:
            <<: *choice
            serving: "{{ serving.results | default([]) }}"
          register: plan

        - name: Check that the WAL of pg_receivewal is within reach
          fraiseql.resilience.require:
            that: in_lost_region or not repository_away or cluster.receivers | length == 0 or resilience_accept_loss | default('', true) != ''
            message: >-
              pg_receivewal on {{ repository }} may hold acknowledged rows that {{ plan.candidate }} does not have, and Ansible cannot reach
              {{ repository }}. The WAL of {{ plan.candidate }} ends at {{ plan.candidate_lsn }}. No member was promoted
            next_step: repair the connection to {{ repository }}, or accept the loss with -e resilience_accept_loss=<reason>
            next_variables: {resilience_accept_loss: "{{ repository }} does not answer"}

        - name: Check that etcd has kept its quorum without the lost region
          fraiseql.resilience.patroni:
            state: listed
          delegate_to: "{{ plan.candidate | default(repository) }}"
          when: cluster.engine == 'patroni'

        - name: Add the member to promote to the plan in AWX
          ansible.builtin.include_tasks: tasks/common/awx_candidate.yml
          when: ansible_check_mode and hostvars.localhost.awx_move is defined

        - name: Record when the failover was decided
          fraiseql.resilience.rto_timer:
            mark: decided
            detail: "{{ plan.msg }}"

        # These facts would otherwise stay from an earlier failover in the same run.
        - name: Reset the variables for the result of fencing
          ansible.builtin.set_fact:
            fence: {}
            fence_unproven: []

        - name: Fence the old primary
          ansible.builtin.include_tasks: tasks/failover/fence.yml
          loop: "{{ plan.lost }}"
          loop_control:
            loop_var: lost
            label: "{{ lost.name }}"

        - name: Record when the old primary was fenced
          fraiseql.resilience.rto_timer:
            mark: fenced
            detail: "{{ fence.proof }}"
          when: fence_unproven | length == 0

        - name: Copy WAL from pg_receivewal to the chosen standby
          ansible.builtin.include_tasks: tasks/failover/copy_received_wal.yml
          when: repository_there and cluster.engine == 'manual'

        - name: Copy WAL from another standby to the chosen standby
          ansible.builtin.include_tasks: tasks/failover/copy_standby_wal.yml
          when: cluster.engine == 'manual'

        - name: Show the plan of the failover
          ansible.builtin.debug:
            msg: >-
              {{ plan.msg }}; {{ fence.proof or 'NOT FENCED' }}; {{ carried.ahead_bytes ~ ' bytes of WAL come from ' ~ carried.holder
              if carried.ahead_bytes | default(0) > 0 else 'no other host has more WAL' if cluster.engine == 'manual'
              else 'with Patroni, no WAL is copied from another host' }}{{
              '; the repository host ' ~ repository ~ ' is lost' ~ (' with its region' if in_lost_region else '') if repository_away else '' }}
          register: result_lines
          when: ansible_check_mode

        - name: End the failover here in check mode
          ansible.builtin.meta: end_play
          when: ansible_check_mode

        - name: Stop archiving WAL to the lost repository host
          fraiseql.resilience.pgbackrest_repository:
            stanza: "{{ resilience_layout.stanza }}"
            repo: 1
            state: lost
          # Ansible evaluates this host even if an earlier run has promoted and this run chose no candidate.
          delegate_to: "{{ plan.candidate | default(repository) }}"
          # If repository 1 is the only one, it is not left out. The promotion then tries for a minute to read it.
          when: repository_away and with_store

        - name: Let commits go on if no synchronous standby is left
          ansible.builtin.include_tasks: tasks/commits/release_commits.yml
          vars:
            alone: "{{ plan.candidate }}"
          when: plan.commits == 'alone' and cluster.engine == 'manual'

        - name: Record when the promotion was requested
          fraiseql.resilience.rto_timer:
            mark: promote_asked
            detail: "{{ plan.candidate }}, which holds WAL up to {{ carried.end_lsn | default(none) or plan.candidate_lsn }}"

        - name: Promote the chosen standby
          ansible.builtin.include_tasks: tasks/engine_{{ cluster.engine }}/promote.yml

    # Also if this run did not detach it: an earlier run may have detached it before it was killed.
    - name: Connect pg_receivewal to the new primary, or report why not
      when: cluster.engine == 'manual' and repository_there
      block:
        - name: Connect pg_receivewal to the new primary
          fraiseql.resilience.received_wal:
            state: attached
          delegate_to: "{{ repository }}"
          ignore_unreachable: true
          register: attached
      rescue:
        - name: Report why pg_receivewal does not start
          ansible.builtin.debug:
            var: attached.msg

    # The playbook rejoin brings these back when their hosts return.
    - name: Store in a variable what the new primary has to do without
      ansible.builtin.set_fact:
        absent: >-
          {{ missing | union(plan.lost | default([]) | map(attribute='name')) | difference([taken_over.primary | default('')])
             + (cluster.receivers if repository_away else []) }}

    - name: Make sure that clients can commit
      ansible.builtin.include_tasks: tasks/commits/resume_commits.yml
      vars:
        gone: "{{ absent }}"

    - name: Do without a pg_receivewal that has not connected
      ansible.builtin.set_fact:
        absent: "{{ absent + connected.receivers }}"
      when: "'receiver_away' in connected.hazards | map(attribute='code')"

    - name: Read which repositories answer the new primary
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_layout.stanza }}"
        answer_within: 15
        read_wal: false
      delegate_to: "{{ connected.primary | default(repository, true) }}"
      register: repositories_asked

    # Otherwise, archiving would wait for it at each segment. The playbook rejoin adds it again, with the WAL that it missed.
    - name: Stop archiving WAL to a repository that does not answer
      fraiseql.resilience.pgbackrest_repository:
        stanza: "{{ resilience_layout.stanza }}"
        repo: "{{ item }}"
        state: lost
      delegate_to: "{{ connected.primary | default(repository, true) }}"
      loop: "{{ left_out if in_use else [] }}"

    - name: Complete the archive, or report why not
      when: connected.primary is not none
      block:
        - name: Archive the WAL that the old primary could not archive
          fraiseql.resilience.pgbackrest_repository:
            stanza: "{{ resilience_layout.stanza }}"
            repo: "{{ item }}"
            state: present
            refill: true
          delegate_to: "{{ connected.primary | default(repository, true) }}"
          loop: "{{ in_use }}"
          register: completed
      rescue:
        # The backup matters more. A gap that remains decides the verdict.
        - name: Report why WAL of the old primary was not archived
          ansible.builtin.debug:
            msg: "{{ completed.results | select('failed') | map(attribute='msg') }}"

    - name: Wait until standbys stream and archiving works
      ansible.builtin.include_tasks: tasks/common/await_redundancy.yml
      vars:
        gone: "{{ absent }}"

    - name: Check that a repository is available for a backup
      fraiseql.resilience.require:
        that: in_use | length > 0
        message: >-
          {{ cluster.primary }} is primary and accepts writes, but its new timeline has no backup: {{ 'no repository answers'
          if with_store else 'the only repository is lost' }}. WAL collects on {{ cluster.primary }} until its disk is full
        next_step: >-
          {{ 'start %s again, or repair its service pgbackrest' | format(repository) if with_host else 'repair the store' }}, then run
          this command again: it continues from here
        next_variables: {resilience_lost_region: null}
        changed: true

    - name: Take a backup on the new timeline
      ansible.builtin.include_tasks: tasks/common/take_first_backup.yml

    # After the backup, which has waited until WAL of the new timeline was archived.
    - name: Look for gaps in the archive
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_layout.stanza }}"
        promotion: {timeline: "{{ cluster.timeline }}", repos: "{{ in_use }}"}
        answer_within: 60
        read_wal: false
      delegate_to: "{{ cluster.primary }}"
      register: failover_archive

    - name: Delete the mark that the new timeline has no backup
      fraiseql.resilience.owned_files:
        files:
          - {dest: "{{ unprotected }}", state: absent}
      delegate_to: "{{ cluster.primary }}"

    # The outage began before this run, so it was not measured. But this run can prove that clients can write again.
    - name: Check that clients can write
      ansible.builtin.include_tasks: tasks/common/prove_service.yml
      when: not nested
      vars:
        required_phases: "{{ ['t4', 't10', 't11'] if plan.candidate is defined else ['t10', 't11'] }}"
        not_tested: >-
          {{ ['The outage before this run, and commits that were acknowledged before it']
             + plan.not_tested | default(['Unlogged tables, which lose all their rows, and the libraries of extensions on the new primary'])
             + warnings + left_out | map('regex_replace', '^', 'Archiving to repository ') }}

    - name: Show the result of the failover
      ansible.builtin.debug:
        msg: >-
          {{ cluster.primary }} is primary on timeline {{ cluster.timeline }}.
          {% for warning in warnings %}WARNING: {{ warning }}. {% endfor %}
          {{ 'Next: when %s can run again, run the playbook rejoin.' | format(awaited | join(' and ')) if awaited else '' }}
      vars:
        awaited: "{{ absent + left_out | map('regex_replace', '^', 'repository ') }}"
      register: result_lines
      when: not nested
