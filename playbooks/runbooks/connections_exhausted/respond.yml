---
# Free connection slots on the primary: limit the role with the most connections, and end its sessions above this limit, longest idle
# first. Superusers, replication roles and the collection's own roles are never limited.
#
#   ansible-playbook fraiseql.resilience.runbooks.connections_exhausted.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.connections_exhausted.respond -e resilience_cluster=orders -e resilience_confirm=orders
#   … -e resilience_crowded_percent=80       do nothing while fewer slots are in use
#   … -e resilience_connection_limit=50      new limit for the role's sessions; by default half of the slots
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: connections_exhausted

- name: Free connection slots of the primary
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    # A member without a free slot also refuses the query that asks whether it is the primary.
    full: >-
      {{ [outside.primary] if outside.primary is not none
         else outside.members | selectattr('reason', 'search', 'connection slots are reserved|too many clients') | map(attribute='name') }}
    own:
      - "{{ resilience_layout.hosts[full | first].settings.resilience_replication_user }}"
      - "{{ resilience_layout.hosts[full | first].settings.resilience_monitor_user }}"
      - "{{ resilience_layout.hosts[full | first].settings.resilience_probe_user }}"
    crowded: "{{ slots.used * 100 >= slots.slots * (resilience_crowded_percent | default(80) | float) }}"
    holder: "{{ slots.roles | rejectattr('kept') | rejectattr('role', 'in', own | product(['', '_a', '_b']) | map('join')) | first | default({}) }}"
    wanted: "{{ resilience_connection_limit | default(slots.slots // 2) | int }}"
    limit: "{{ [wanted | int, holder.connection_limit] | min if holder.connection_limit | default(-1) >= 0 else wanted }}"
    beyond: "{{ [[holder.sessions | default(0) - limit | int, holder.idle | default(0)] | min, 0] | max }}"
    quoted: "{{ holder.role | default('') | replace('\"', '\"\"') }}"
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: outside

    - name: Check that exactly one member has no free connection slots
      fraiseql.resilience.require:
        that: full | length == 1
        message: >-
          This runbook cannot free connection slots: {{ resilience_cluster }} has no primary that answers, and
          {{ 'all slots are taken on more than one member (' ~ full | join(', ') ~ ')' if full else 'no member reports that all its slots are taken' }}.
          {{ outside.hazards | map(attribute='detail') | join('; ') }}
        next_playbook: detect

    - name: List which PostgreSQL roles use the connection slots
      ansible.builtin.include_tasks: tasks/look.yml
      vars:
        member: "{{ full | first }}"

    - name: Add the list of open sessions to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: sessions.json
        content: "{{ slots }}"

    - name: Show the plan to free connection slots
      ansible.builtin.debug:
        msg: >-
          {{ slots.used }} of {{ slots.slots }} slots of {{ full | first }} are taken.
          {{ ('%s uses %s of them. Its new limit would be %s, and %s of its %s idle sessions would end'
              | format(holder.role | default('no role that may be limited'), holder.sessions | default(0), limit, beyond, holder.idle | default(0)))
             if crowded | bool else 'Nothing would be done' }}
      when: ansible_check_mode

    - name: Check that a PostgreSQL role has idle sessions to end
      fraiseql.resilience.require:
        that: not slots.in_recovery and beyond | int > 0
        message: >-
          {{ slots.used }} of {{ slots.slots }} connection slots of {{ full | first }} are taken, but this runbook cannot free any:
          {{ 'it can limit roles only on a primary, and ' ~ full | first ~ ' is a standby' if slots.in_recovery
             else 'it ends only idle sessions beyond the limit of ' ~ limit ~ ', and ' ~ holder.role | default('no application role')
             ~ ' has ' ~ holder.sessions | default(0) ~ ' sessions, ' ~ holder.idle | default(0) ~ ' of them idle' }}
        next_step: >-
          read sessions.json in the evidence folder, which lists the sessions. End sessions by hand, or run this command again with a
          lower resilience_connection_limit. That is the number of sessions that the role may keep
      when: crowded | bool

    # Set the limit first, or the role would open new sessions at once.
    - name: Limit connections of the PostgreSQL role that has most sessions
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ full | first }}"
        statement: ALTER ROLE "{{ quoted }}" CONNECTION LIMIT {{ limit }}
      when: crowded | bool and not ansible_check_mode

    - name: End idle sessions above the PostgreSQL role's new connection limit
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ full | first }}"
        statement: |
          SELECT count(pg_terminate_backend(pid)) FROM (
            SELECT pid FROM pg_stat_activity
             WHERE usename = '{{ holder.role | replace("'", "''") }}' AND backend_type = 'client backend' AND state = 'idle'
             ORDER BY state_change LIMIT {{ beyond }}) AS idle
      when: crowded | bool and not ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: connections_exhausted
