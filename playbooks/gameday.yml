---
# Plan the drills of the next quarter: which scenario, on which day, and who leads it. Scenarios that never passed a drill or a training
# come first, then those that passed longest ago. Reads the evidence and its copies. Changes no host.
#
#   ansible-playbook fraiseql.resilience.gameday -e resilience_cluster=orders
#   … -e resilience_gameday_file=gamedays.md --diff
#   … -e '{"resilience_gameday_people": ["anna", "ben"], "resilience_gameday_start": "2027-01-04"}'
#
# Also: resilience_gameday_weeks (13), resilience_gameday_per_week (1), resilience_gameday_weekday (tuesday).
- name: Plan the game days
  hosts: localhost
  gather_facts: false
  tasks:
    # This playbook changes no host, so it needs no confirmation.
    - name: Check that resilience_cluster names a known cluster
      fraiseql.resilience.confirmation:
        cluster: "{{ resilience_cluster | default(omit) }}"
        confirmation: "{{ resilience_cluster | default(omit) }}"

    - name: Read the evidence of earlier drills and trainings
      ansible.builtin.import_tasks: tasks/evidence_copies.yml
      vars:
        copies_state: read
        copies_operations: [drill, training]

    - name: Compute the plan of the game days
      fraiseql.resilience.gameday:
        name: "{{ resilience_cluster }}"
        engine: "{{ groups[resilience_cluster] | map('extract', hostvars) | map(attribute='resilience_ha_engine', default='manual') | first }}"
        start: "{{ resilience_gameday_start | default(omit) }}"
        weeks: "{{ resilience_gameday_weeks | default(omit) }}"
        per_week: "{{ resilience_gameday_per_week | default(omit) }}"
        weekday: "{{ resilience_gameday_weekday | default(omit) }}"
        people: "{{ resilience_gameday_people | default(omit) }}"
        evidence: "{{ resilience_evidence_directory | default('evidence') }}"
        directory: "{{ resilience_runbook_directory | default(omit) }}"
        file: "{{ resilience_gameday_file | default(omit) }}"
      register: planned

    - name: Pass the plan of the game days to the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_gameday_plan: "{{ planned.plan }}"

    - name: Show the plan of the game days
      ansible.builtin.debug:
        msg: "{{ planned.table + ['', 'first: ' ~ planned.plan[0].command] + planned.problems + left_out }}"
      vars:
        left_out: "{{ [planned.left_out | length ~ ' are left out: ' ~ planned.left_out.keys() | join(', ')] if planned.left_out else [] }}"
