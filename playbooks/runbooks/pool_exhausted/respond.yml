---
# Free connections of a pool that clients wait for: cancel its long statements and end its idle transactions. If a statement continues,
# end its session. Sessions of other pools continue. A pool <database>_readonly (gateway_readonly_databases) uses the standbys, every
# other pool uses the primary.
#
#   ansible-playbook fraiseql.resilience.runbooks.pool_exhausted.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.pool_exhausted.respond -e resilience_cluster=orders -e resilience_confirm=orders
#   … -e resilience_statement_seconds=3      cancel statements that have run for this time
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: pool_exhausted
    needed_functions: [gateways]

- name: Cancel long statements that exhaust PgBouncer pools
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    seconds: "{{ resilience_statement_seconds | default(3) | int }}"
    waited_for: "{{ pools | selectattr('waits') | map(attribute='name') | unique }}"
    # The gateway does not send readers to the primary, even if no standby is left.
    standbys: "{{ cluster.members | selectattr('standing', '==', 'standby') | map(attribute='name') }}"
    unseen: "{{ cluster.members | rejectattr('standing', 'in', ['primary', 'standby']) | map(attribute='name') }}"
    # The members with connections of these pools. Each has the names that the pools have there.
    places: >-
      {%- set found = [] -%}
      {%- for leads_to, members in {'primary': [cluster.primary], 'standbys': standbys}.items() -%}
      {%- set there = pools | selectattr('waits') | selectattr('leads_to', '==', leads_to) | map(attribute='there') | unique | list -%}
      {%- for member in members if there | length > 0 -%}
      {%- set _ = found.append({'member': member, 'pools': there}) -%}
      {%- endfor -%}
      {%- endfor -%}
      {{ found }}
    names: "'{{ place.pools | map('replace', \"'\", \"''\") | join(\"', '\") }}'"
    # If a commit that waits for a standby is cancelled, it is committed, but only on the primary.
    holding: >-
      backend_type = 'client backend' AND datname || '/' || usename IN ({{ names }})
      AND state IN ('active', 'idle in transaction', 'idle in transaction (aborted)') AND wait_event IS DISTINCT FROM 'SyncRep'
      AND state_change < clock_timestamp() - interval '{{ seconds }} s'
    # A commit that waits for a standby also uses a connection, but must not be ended.
    statements: >-
      {%- set found = [] -%}
      {%- for place in places -%}
      {%- for one in held_on[place.member] | rejectattr('waits_for', '==', 'SyncRep') -%}
      {%- set _ = found.append(one | combine({'member': place.member})) -%}
      {%- endfor -%}
      {%- endfor -%}
      {{ found }}
    held: "{{ statements | selectattr('seconds', '>=', seconds | int) }}"
    holders: "{{ places | selectattr('member', 'in', held | map(attribute='member')) }}"
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: List PgBouncer pools that clients wait for
      ansible.builtin.include_tasks: tasks/look.yml

    - name: Report that no client waits for a PgBouncer pool
      ansible.builtin.debug:
        msg: No client waits for a pool, so there is nothing to do
      when: waited_for | length == 0

    - name: Check that exhausted pools lead to a member that answers
      fraiseql.resilience.require:
        that: waited_for | length == 0 or places | length > 0
        message: >-
          Clients wait for connections of the pools {{ waited_for | join(', ') }}. These pools lead to standbys, but no standby answers the
          observer. Members that do not answer: {{ unseen | join(', ') | default('none', true) }}
        next_playbook: detect

    - name: List statements that use connections of exhausted pools
      ansible.builtin.include_tasks: tasks/holders.yml
      vars:
        member: "{{ place.member }}"
      loop: "{{ places }}"
      loop_control:
        loop_var: place
        label: "{{ place.member }}"

    - name: Add the exhausted pools and their statements to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: pools.json
        content: {pools: "{{ pools }}", statements: "{{ statements }}", not_looked_at: "{{ unseen }}"}

    - name: Show the plan to free exhausted PgBouncer pools
      ansible.builtin.debug:
        msg: >-
          Clients wait for {{ waited_for | join(', ') | default('no pool', true) }}: {{ pools | selectattr('waits') | map(attribute='said') | join('; ')
          | default('no client waits', true) }}. {{ statements | length }} statements use their connections on
          {{ places | map(attribute='member') | join(', ') | default('no member', true) }}. {{ held | length }} of them have run for {{ seconds }} s
          and would be cancelled. Members that did not answer: {{ unseen | join(', ') | default('none', true) }}
      when: ansible_check_mode

    - name: Cancel long statements that use exhausted pools
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ place.member }}"
        # Choose the sessions before ending any. PostgreSQL may call a function in a condition for any row.
        statement: |
          WITH chosen AS MATERIALIZED (SELECT pid FROM pg_stat_activity WHERE {{ holding }})
          SELECT coalesce(json_agg(pid) FILTER (WHERE pg_cancel_backend(pid)), '[]') FROM chosen
      loop: "{{ holders }}"
      loop_control:
        loop_var: place
        label: "{{ place.member }}"
      when: not ansible_check_mode

    - name: Wait until the cancelled statements end
      ansible.builtin.wait_for:
        timeout: 1
      delegate_to: localhost
      vars:
        ansible_become: false
      when: held | length > 0 and not ansible_check_mode

    - name: End sessions whose cancelled statements still run
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ place.member }}"
        pids: "{{ held | selectattr('member', '==', place.member) | map(attribute='pid') | join(', ') }}"
        statement: |
          WITH chosen AS MATERIALIZED (SELECT pid FROM pg_stat_activity WHERE {{ holding }} AND pid IN ({{ pids }}))
          SELECT coalesce(json_agg(pid) FILTER (WHERE pg_terminate_backend(pid)), '[]') FROM chosen
      loop: "{{ holders }}"
      loop_control:
        loop_var: place
        label: "{{ place.member }}"
      when: not ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: pool_exhausted
