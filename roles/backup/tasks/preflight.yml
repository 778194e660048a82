---
- name: preflight | Check that the schedule of the backups is valid
  fraiseql.resilience.require:
    that:
      - backup_schedule | map(attribute='calendar') | reject('search', ' UTC$') | list | length == 0
      - __backup_named | unique | length == __backup_named | length
      - __backup_named | select('match', '1-full$') | list | length == 1
      - 0 < backup_size_low | float
      - backup_size_low | float < 1
      - backup_size_high | float > 1
      - backup_wait | int > 0
    message: >-
      The schedule of backups is not valid. backup_schedule needs a full backup to repository 1, each type only once for a repository, and
      calendars that end with UTC. backup_size_low must be between 0 and 1, backup_size_high above 1, and backup_wait above 0. Given:
      backup_schedule={{ backup_schedule }}, backup_size_low={{ backup_size_low }}, backup_size_high={{ backup_size_high }},
      backup_wait={{ backup_wait }}
    kind: input
  vars:
    __backup_named: >-
      {%- set names = [] -%}
      {%- for entry in backup_schedule -%}{%- set _ = names.append(entry.repo ~ '-' ~ entry.type) -%}{%- endfor -%}
      {{ names }}

- name: preflight | Test the calendars of the backup schedule with systemd
  fraiseql.resilience.shell_info:
    argv: "{{ ['systemd-analyze', 'calendar'] + backup_schedule | map(attribute='calendar') }}"
  register: __backup_calendars
  failed_when: false

- name: preflight | Check that systemd accepts the calendars of the backups
  fraiseql.resilience.require:
    that: __backup_calendars.rc == 0
    message: >-
      systemd does not accept a calendar in backup_schedule. Given: {{ backup_schedule | map(attribute='calendar') | join('; ') }}. Error:
      {{ __backup_calendars.stderr }}. Possible: calendars such as '*-*-* 01:30:00 UTC' or 'Sun *-*-* 03:30:00 UTC'
    kind: input
    next_step: correct backup_schedule, and test each calendar with systemd-analyze calendar
