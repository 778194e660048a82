---
- name: exercise | tabletop | Write the pages of the exercise, or judge its record
  fraiseql.resilience.exercise:
    kind: tabletop
    cluster: "{{ resilience_cluster }}"
    runbook: "{{ resilience_runbook | default(omit) }}"
    runbooks: "{{ resilience_runbook_directory | default(omit) }}"
    directory: "{{ resilience_report_directory | default('reports') }}"
    record: "{{ resilience_exercise_record | default(omit) }}"
  register: exercised

- name: exercise | tabletop | Sign the record
  ansible.builtin.include_tasks: sign_exercise.yml
  when: exercised.report is defined

- name: exercise | tabletop | Show where the pages are
  ansible.builtin.debug:
    msg: "{{ exercised.files }}"
  register: result_lines
  when: exercised.files is defined
