---
- name: continuity | exercise_review | Check the continuity plan and show what is due
  ansible.builtin.import_tasks: plan_checked.yml
  vars:
    plan_state: reviewed

- name: continuity | exercise_review | Plan the drills of the next quarter
  fraiseql.resilience.gameday:
    name: "{{ resilience_cluster }}"
    engine: "{{ resilience_ha_engine | default('manual') }}"
    start: "{{ resilience_gameday_start | default(omit) }}"
    weeks: "{{ resilience_gameday_weeks | default(omit) }}"
    per_week: "{{ resilience_gameday_per_week | default(omit) }}"
    weekday: "{{ resilience_gameday_weekday | default(omit) }}"
    people: "{{ resilience_gameday_people | default(checked.people | list) }}"
    evidence: "{{ resilience_evidence_directory | default('evidence') }}"
    directory: "{{ resilience_runbook_directory | default(omit) }}"
    file: "{{ resilience_gameday_file | default(omit) }}"
  register: planned

- name: continuity | exercise_review | Pass the review to the next AWX workflow node
  ansible.builtin.set_stats:
    data:
      resilience_exercise_due: "{{ checked.due }}"
      resilience_gameday_plan: "{{ planned.plan }}"

- name: continuity | exercise_review | Show the drills of the next quarter
  ansible.builtin.debug:
    msg: "{{ planned.table + ['', 'first: ' ~ planned.plan[0].command] + left_out }}"
  vars:
    left_out: "{{ [planned.left_out | length ~ ' are left out: ' ~ planned.left_out.keys() | join(', ')] if planned.left_out else [] }}"
