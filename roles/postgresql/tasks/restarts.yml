---
# Restarts the members of the play one after the other, in an order in which every standby can follow. The playbooks site and configure
# include this file. With __postgresql_planning, it restarts nothing. Sets: postgresql_restart_plan.
- name: restarts | List PostgreSQL settings that wait for a restart
  fraiseql.resilience.shell_info:
    argv: "{{ __postgresql_ask + ['--command=' ~ __postgresql_waiting_question] }}"
  register: __postgresql_said
  # The query fails if no server runs: the member has no data, or is not set up yet in check mode.
  failed_when: false

# PostgreSQL does not know a file that is not written yet. If site has skipped this role, there is no new file.
- name: restarts | Add the member's new configuration file to the answer
  ansible.builtin.set_fact:
    __postgresql_said:
      stdout: "{{ __postgresql_said.stdout | from_json | combine({'file': lookup('ansible.builtin.template', 'resilience.conf.j2')}) | to_json }}"
  no_log: "{{ resilience_secure_logging | default(true) | bool }}"
  when: __postgresql_planning | bool and not __postgresql_skipped | default(false) and __postgresql_said.stdout | default('') is match(' *[{]')

- name: restarts | Store the plan of the restarts in a variable
  ansible.builtin.set_fact:
    postgresql_restart_plan: "{{ __postgresql_restarts }}"

- name: restarts | Restart PostgreSQL on one member after the other
  ansible.builtin.include_tasks: restart_member.yml
  loop: "{{ postgresql_restart_plan.now }}"
  loop_control:
    loop_var: __postgresql_restarted
  vars:
    __postgresql_primary: "{{ postgresql_restart_plan.primary }}"
  when: not __postgresql_planning | bool

- name: restarts | Show which members restarted or still wait for a restart
  ansible.builtin.debug:
    msg: "{{ ([__postgresql_summary | split | join(' ')] + __postgresql_commands) | flatten }}"
  vars:
    __postgresql_plan: "{{ postgresql_restart_plan }}"
    __postgresql_order: >-
      {{ __postgresql_plan.now + ([__postgresql_plan.primary ~ ' as a standby, after a switchover'] if __postgresql_plan.switches else []) }}
    __postgresql_summary: >-
      {{ __postgresql_plan.settings | join(', ') }} {{ 'takes' if __postgresql_plan.settings | length == 1 else 'take' }}
      effect when PostgreSQL restarts.
      {{ ('Restarts in this order: %s.' if __postgresql_planning | bool else 'Restarted: %s.') | format(__postgresql_order | join(', then '))
         if __postgresql_order else '' }}
      {{ 'Still waiting: %s.' | format(__postgresql_plan.later | join(', ')) if __postgresql_plan.later else '' }}
    __postgresql_commands: >-
      {%- set lines = [] -%}
      {%- for step in __postgresql_plan.steps -%}
      {%- set _ = lines.append('Next: ' ~ step.does ~ ':') -%}
      {%- set _ = lines.append(lookup('fraiseql.resilience.next_command', step.playbook, given=step.variables)) -%}
      {%- endfor -%}
      {{ lines }}
  register: __postgresql_result_lines
  run_once: true
  when: postgresql_restart_plan.settings | length > 0
