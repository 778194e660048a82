---
# Included on the observer. If the archive has a newer timeline than the primary's, a restore by hand would follow that timeline, and so would
# members that start while no primary answers. So switch over to a standby while clients wait, which begins a newer timeline. Needs: cluster.
# Registers: cluster.
#
# archive.stdout is 0 if there is a newer timeline, 1 if there is none, and another number if the archive cannot be read. A shell reports
# this number, because runuser of Debian 13 also returns 1 if it cannot start a program.
- name: timeline_renewed | Check whether the archive has a newer timeline than the primary
  fraiseql.resilience.shell_info:
    cmd: |
      cd / && runuser --user=postgres -- sh -c '
        folder=$(mktemp --directory) || exit
        /usr/local/lib/fraiseql-resilience/restore_wal.py {{ '%08X' | format(cluster.timeline + 1) }}.history "$folder/history" >&2
        echo $?
        rm -r "$folder"'
  delegate_to: "{{ cluster.primary }}"
  register: archive

- name: timeline_renewed | Check that the archive can be read
  fraiseql.resilience.require:
    that: archive.stdout in ['0', '1']
    message: "{{ cluster.primary }} cannot read the WAL archive: {{ archive.stderr }}"
    next_step: run the playbook status, which says what is wrong with the repositories, then run this command again
    next_playbook: status
    changed: true

- name: timeline_renewed | Switch over to start a newer timeline
  when: archive.stdout == '0'
  vars:
    next_timeline: "{{ cluster.timeline + 1 }}"
    gateways: "{{ gateways_holding }}"
    gateway: "{{ gateways | first }}"
    token: "{{ hostvars.localhost.resilience_evidence.opened_ns }}"
  block:
    - name: timeline_renewed | Check that a switchover is possible
      fraiseql.resilience.require:
        that: standbys | length > 0 and resilience_layout.gateways | length > 0
        message: >-
          {{ cluster.primary }} accepts writes, but needs a new timeline: another member has archived the newer timeline
          {{ next_timeline }}, and standbys could follow it. A switchover would begin a new timeline, but {{
          'no standby streams from ' ~ cluster.primary if standbys | length == 0
          else 'the inventory has no gateway that could pause the clients' }}
        next_step: >-
          agree on an outage of about a minute, then do these steps on {{ cluster.primary }}.
          1. In psql, run ALTER SYSTEM SET recovery_target_timeline = 'current'.
          2. Create the empty file standby.signal in the data directory, as user postgres.
          3. Restart PostgreSQL. It starts as a standby.
          4. In psql, run SELECT pg_promote(). It begins a newer timeline.
          5. In psql, run ALTER SYSTEM RESET recovery_target_timeline.
          6. Run this command again
        changed: true
      vars:
        standbys: "{{ cluster.members | rejectattr('receiving_from', 'none') }}"

    # The fenced member may have been the only one in its region that could confirm commits.
    - name: timeline_renewed | Check that a synchronous standby confirms commits
      fraiseql.resilience.require:
        that: unconfirmed | length == 0
        message: >-
          {{ cluster.primary }} needs a new timeline: another member has archived the newer timeline {{ next_timeline }}, and standbys
          could follow it. A switchover would begin a new timeline, but {{ unconfirmed | join('; ') }}
        next_step: start pg_receivewal, which can also confirm commits, with the command below; then run this command again
        next_playbook: runbooks.receiver_lost.respond
        changed: true
      vars:
        unconfirmed: "{{ cluster.hazards | selectattr('code', '==', 'no_synchronous_standby') | map(attribute='detail') }}"

    - name: timeline_renewed | Find the gateways that can hold their clients
      ansible.builtin.include_tasks: ../../../tasks/switchover/find_gateways.yml

    - name: timeline_renewed | Choose the member to promote
      ansible.builtin.include_tasks: ../../../tasks/switchover/plan_switchover.yml

    - name: timeline_renewed | Prepare the primary and the chosen standby for the switchover
      ansible.builtin.include_tasks: ../../../tasks/engine_{{ cluster.engine }}/arm_switchover.yml

    - name: timeline_renewed | Pause clients at the gateway while the primary moves
      ansible.builtin.include_tasks: ../../../tasks/switchover/hold_clients.yml

    # If the old primary met the other timeline at its first start, it finds the new one at its second.
    - name: timeline_renewed | Wait until every repository has the new timeline
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_layout.stanza }}"
        state: checked
      delegate_to: "{{ plan.candidate | default(inventory_hostname) }}"

    - name: timeline_renewed | Make the old primary a standby of the new one
      ansible.builtin.include_tasks: ../../../tasks/engine_{{ cluster.engine }}/end_switchover.yml

    - name: timeline_renewed | Check that the primary has the newest timeline
      fraiseql.resilience.require:
        that: promoted.timeline | int > next_timeline | int
        message: >-
          {{ plan.candidate }} is primary on timeline {{ promoted.timeline }}, but the archive already has another timeline with this number
        next_step: run the playbook switchover, which begins a newer timeline, then take a full backup with the playbook backup
        next_playbook: switchover
        changed: true
