---
# Two members accept writes. The one with standbys stays primary. The other one is fenced, its own rows are kept on its host, and it
# becomes a standby. Its timeline is newer than the primary's, and a restore by hand would follow the newest timeline in the archive. So
# the primary first switches over once, while clients wait, and this begins an even newer timeline.
#
# If a primary that a failover has replaced runs alone, resilience_lost_primary fences it, and the member with the newest history starts.
#
#   ansible-playbook fraiseql.resilience.runbooks.split_brain.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.split_brain.respond -e resilience_cluster=orders -e resilience_confirm=orders
#   … -e resilience_lost_primary=pg-b1      fence this primary, if the playbook cannot decide
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: split_brain

- name: End the split brain of the cluster
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    primaries: "{{ split.members | selectattr('standing', '==', 'primary') }}"
    # A primary that waits for a standby acknowledges nothing without it. So the primary with standbys is the one that has acknowledged
    # commits.
    followed: >-
      {%- set found = [] -%}
      {%- for one in primaries if one.senders | selectattr('state', '==', 'streaming') | rejectattr('name', '==', 'pg_basebackup') -%}
      {%- set _ = found.append(one.name) -%}
      {%- endfor -%}
      {{ found }}
    given_up: "{{ resilience_lost_primary | default('', true) }}"
    staying: "{{ primaries | map(attribute='name') | reject('==', given_up) if given_up else followed }}"
    giving_way: "{{ primaries | rejectattr('name', 'in', staying) }}"
    # With the protection async, a primary that is alone in its region acknowledges commits by itself. Clients may have written to it
    # although no standby follows it.
    alone: "{{ giving_way | selectattr('synchronous_standby_names', '==', '') | map(attribute='name') }}"
    unproven: "{{ primaries | length > 1 and not given_up and alone | length > 0 }}"
    replaced: "{{ split.primary == given_up and (history_problem | default({})).replaced | default(false) }}"
    fenced: "{{ giving_way if primaries | length > 1 or replaced else [] }}"
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: split

    - name: Add the state of both primaries to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: split_brain.json
        content: "{{ {'members': split.members, 'hazards': split.hazards} }}"

    - name: Check which of the two primaries must stay primary
      fraiseql.resilience.require:
        that: primaries | length < 2 or (staying | length == 1 and not unproven | bool)
        message: >-
          {{ primaries | map(attribute='name') | join(' and ') }} accept writes, and it is unclear which one should stay primary. Standbys
          stream from: {{ followed | join(' and ') | default('neither', true) }}{{ '. resilience_lost_primary is ' ~ given_up if given_up
          else '' }}{{ '. ' ~ alone | join(' and ') ~ ' acknowledges commits without a standby, so clients may have written there, too'
          if unproven | bool else '' }}
        next_step: >-
          run SELECT pg_current_wal_lsn() in psql on both primaries, and again after 10 seconds. If the result of one primary does not change,
          no client writes to it. If both change, first stop the applications that write to one of them. Then run this command again with
          -e resilience_lost_primary=<member> to fence the primary without clients. The run saves the rows that only this primary has

    - name: Check whether the only primary was replaced
      ansible.builtin.include_tasks: ../../tasks/rejoin/read_history.yml
      vars:
        cluster: "{{ split }}"
      when: split.primary == given_up

    - name: Show the plan to end the split brain
      ansible.builtin.debug:
        msg: >-
          {{ given_up ~ ' would be fenced, and the member with the newest history would become primary again' if replaced
             else staying | join ~ ' would stay, and ' ~ giving_way | map(attribute='name') | join(' and ') ~ ' would be fenced and follow it'
             if primaries | length > 1 else primaries | map(attribute='name') | join | default('no member', true)
             ~ ' accepts writes; no member would be fenced, and members that do not follow the primary would rejoin' }}
      when: ansible_check_mode

    - name: End the runbook here in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    - name: Fence the second primary
      ansible.builtin.include_tasks: tasks/fenced.yml
      loop: "{{ fenced }}"
      loop_control:
        loop_var: other
        label: "{{ other.name }}"

    - name: Start the member with the newest history if no primary is left
      ansible.builtin.include_tasks: tasks/newest_started.yml
      when: primaries | length == fenced | length and split.engine == 'manual'

    - name: Check that the cluster has one primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    # The next step would give this primary the highest timeline number.
    - name: Check that the primary that stays lacks no commits
      ansible.builtin.include_tasks: ../../tasks/rejoin/check_history.yml
      vars:
        given_way: "{{ (giving_way | map(attribute='name')) + [given_up] }}"

    - name: Switch over if the archive has a newer timeline than the primary
      ansible.builtin.include_tasks: tasks/timeline_renewed.yml

- name: Rejoin the fenced primary as a standby
  ansible.builtin.import_playbook: ../../rejoin.yml
  when: not ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: split_brain
    held: "{{ groups[resilience_cluster] | map('extract', hostvars) | selectattr('hold.held_seconds', 'defined') | length > 0 }}"
    left_untested: >-
      {{ resilience_layout.gateways[1:]
         | map('regex_replace', '^(.*)$', 'Clients of gateway \1, which did not wait at the gateway') if held | bool else [] }}
