---
# Included on the observer for each negative control. The check passes, the fault is injected, the check fails, the fault is removed.
# Needs: control (its name), controls, stanza, repository, cluster. Sets: control_checks.
- name: control | Run the tested check before its fault is injected
  ansible.builtin.include_tasks: "control_{{ controls[control].look }}.yml"
  vars:
    expected: false

- name: control | Store in a variable what the check found before the fault
  ansible.builtin.set_fact:
    control_before: "{{ looked }}"

- name: control | Test whether the check finds the injected fault
  block:
    - name: control | Inject the fault that the check must find
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: sabotage.yml
      vars:
        lab_sabotaged_host: "{{ controls[control].host }}"
        lab_fault: "{{ control }}"
        lab_stanza: "{{ stanza }}"
      when: controls[control].host | length > 0

    - name: control | Run the check that must find the fault
      ansible.builtin.include_tasks: "control_{{ controls[control].look }}.yml"
      vars:
        expected: true
  always:
    - name: control | End the injected fault
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: sabotage_undone.yml
      vars:
        lab_sabotaged_host: "{{ controls[control].host }}"
      when: controls[control].host | length > 0

- name: control | Store in a variable whether the check found the injected fault
  ansible.builtin.set_fact:
    control_checks: >-
      {{ control_checks | default([]) + [{
           'name': 'control ' ~ control,
           'verdict': 'passed' if found | length > 0 and before | length == 0 else 'failed',
           'reason': control ~ ': ' ~ (
             'found without the fault, by ' ~ before | map(attribute='name') | join(', ') if before | length > 0
             else found | map(attribute='name') | join(', ') ~ ' said ' ~ found | map(attribute='verdict') | first
                  ~ ' (' ~ found | map(attribute='reason') | join('; ') ~ ')' if found | length > 0
             else 'not found; what was said is: ' ~ (looked | map(attribute='reason') | join('; ') | default('nothing', true)))}] }}
  vars:
    # A check has the wanted fields if adding them does not change it.
    matching: >-
      {{ (control_before + looked) | map('combine', controls[control].found) | selectattr('reason', 'search', controls[control].names | default(''))
         | list }}
    before: "{{ control_before | select('in', matching) | list }}"
    found: "{{ looked | select('in', matching) | list }}"
