---
__backup_library: /usr/local/lib/fraiseql-resilience
__backup_state: /var/lib/fraiseql-resilience
# Calendar of each timer by its name, without entries of repositories that the cluster does not have.
__backup_timers: >-
  {%- set timers = {} -%}
  {%- for entry in backup_schedule if entry.repo | int in resilience_layout.repos -%}
  {%- set _ = timers.update({entry.repo ~ '-' ~ entry.type: entry.calendar}) -%}
  {%- endfor -%}
  {{ timers }}
__backup_settings:
  directory: "{{ __backup_state }}"
  configuration: /etc/pgbackrest.conf
  options: []
  wait_seconds: "{{ backup_wait | float }}"
  timeout_seconds: "{{ backup_timeout | float }}"
  from_standby: "{{ backup_from_standby | bool and inventory_hostname == resilience_layout.repository_host }}"
  takes_turns: "{{ resilience_layout.backup_hosts | length > 1 }}"
  trend: {low: "{{ backup_size_low | float }}", high: "{{ backup_size_high | float }}"}
  metrics: "{{ __backup_state }}/backups/{{ resilience_stanza }}"
  monitor_user: "{{ resilience_host.logins.monitor }}"
  pgpass: "/etc/fraiseql-resilience/monitor{{ resilience_host.turn }}.pgpass"
  ca: "{{ resilience_host.tls.ca }}"
__backup_timer_files: >-
  {%- set files = [] -%}
  {%- for name, calendar in __backup_timers.items() -%}
  {%- set _ = files.append({'dest': '/etc/systemd/system/resilience-backup@%s.timer' | format(name),
        'template': 'resilience-backup@.timer.j2', 'vars': {'timer': {'name': name, 'calendar': calendar}}}) -%}
  {%- endfor -%}
  {{ files }}
__backup_timer_units: >-
  {{ __backup_timers | map('regex_replace', '^(.*)$', 'resilience-backup@\1.timer') }}
