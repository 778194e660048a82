---
# Check that each member would start with the settings that it uses now. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check the configuration of every member
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    unseen: "{{ cluster.members | map(attribute='name') | difference(seen) }}"
    seen: "{{ cluster.members | selectattr('standing', 'in', ['primary', 'standby']) | map(attribute='name') }}"
    wrong: >-
      {%- set found = [] -%}
      {%- for name in seen -%}
      {%- for one in configured[name].wrong -%}
      {%- set _ = found.append('%s: %s, line %s: %s' | format(name, one.file, one.line, one.error)) -%}
      {%- endfor -%}
      {%- endfor -%}
      {{ found }}
    pending: >-
      {%- set found = [] -%}
      {%- for name in seen if configured[name].pending -%}
      {%- set _ = found.append(name ~ ': ' ~ configured[name].pending | join(', ')) -%}
      {%- endfor -%}
      {{ found }}
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: Find invalid settings of each member
      ansible.builtin.include_tasks: tasks/look.yml
      loop: "{{ seen }}"
      loop_control:
        loop_var: member

    - name: Check that every member's configuration is valid
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: each_member_was_looked_at
            verdict: "{{ 'passed' if unseen | length == 0 else 'unknown' }}"
            reason: "{{ (unseen | join(', ') ~ ' gave no answer') if unseen else 'each member answers' }}"
          - name: nothing_is_wrong_in_a_file
            code: line_invalid
            verdict: "{{ 'passed' if wrong | length == 0 else 'failed' }}"
            reason: "{{ wrong | join('; ') | default('the files of ' ~ seen | join(', ') ~ ' can be applied', true) }}"
          - name: nothing_waits_for_a_restart
            verdict: "{{ 'passed' if pending | length == 0 else 'failed' }}"
            reason: "{{ pending | join('; ') | default('all configured settings are in use', true) }}"
