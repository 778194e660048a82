---
__verification_library: /usr/local/lib/fraiseql-resilience
__verification_is_member: "{{ 'members' in resilience_host.functions }}"
__verification_restores: "{{ inventory_hostname in resilience_layout.backup_hosts }}"
# With these, a member finds out whether another one runs the restore tests.
__verification_turns:
  name: "{{ inventory_hostname }}"
  wanted: "{{ resilience_verify_host | default('') }}"
  members: >-
    {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.members | sort,
         name='name', address='address', port='resilience_postgresql_port', region='region') }}
  monitor_user: "{{ resilience_host.logins.monitor }}"
  pgpass: "/etc/fraiseql-resilience/monitor{{ resilience_host.turn }}.pgpass"
  ca: "{{ resilience_host.tls.ca }}"
__verification_user: "{{ 'postgres' if __verification_is_member | bool else resilience_host.settings.pgbackrest_user }}"
# The repository's number may be text, from a survey.
__verification_wanted: >-
  {%- set found = [] -%}
  {%- for schedule in verification_schedules if schedule.repo | int in resilience_layout.repos -%}
  {%- set _ = found.append(schedule | combine({'repo': schedule.repo | int})) -%}
  {%- endfor -%}
  {{ found }}
__verification_units: >-
  {{ __verification_wanted | map(attribute='level') | zip(__verification_wanted | map(attribute='repo'))
     | map('join', '-') | map('regex_replace', '^(.*)$', 'resilience-verify@\1.timer') }}
__verification_timers: >-
  {{ (__verification_units if __verification_restores | bool else []) + (['resilience-content.timer'] if __verification_is_member | bool else []) }}
__verification_timer_files: >-
  {%- set files = [] -%}
  {%- for schedule in __verification_wanted -%}
  {%- set _ = files.append({'dest': '/etc/systemd/system/resilience-verify@%s-%s.timer' | format(schedule.level, schedule.repo),
        'template': 'resilience-verify.timer.j2', 'vars': {'timer': schedule}}) -%}
  {%- endfor -%}
  {{ files }}
