---
- name: check | Wait until the member is the primary or streams from it
  fraiseql.resilience.shell_info:
    argv: "{{ __replication_ask + ['--command=' ~ __replication_question] }}"
  register: __replication_answer
  until: __replication_answer.rc == 0 and (__replication_answer.stdout | from_json).well
  retries: "{{ replication_streaming_timeout_seconds }}"
  delay: 1

- name: check | Check that all members belong to one primary
  fraiseql.resilience.require:
    that:
      - __replication_primaries | length <= 1
      - __replication_said | map(attribute='system') | unique | length == 1
      - __replication_said | map(attribute='timeline') | unique | length == 1
    message: >-
      {{ resilience_cluster }} must have only one primary, and the same system identifier and timeline on all members. Found:
      {% for member in __replication_said %}{{ member.name }} is a
      {{ 'primary' if member.primary else 'standby' }} with system identifier {{ member.system }} on timeline
      {{ member.timeline }}{{ '; ' if not loop.last }}{% endfor %}
    next_step: run the playbook status, which names the playbook that repairs the cluster, then run this command again
    next_playbook: status
    changed: true

- name: check | Check that all standbys have different names
  fraiseql.resilience.require:
    that: __replication_doubled | length == 0
    message: >-
      {{ __replication_primaries | first | default('') }} sends WAL to several programs that use the same name: {{ __replication_doubled | join(', ') }}.
      Each standby and each pg_receivewal needs a name of its own
    next_step: >-
      list the addresses of these programs with the command below, and stop the program that does not run on the host of that name. Then run
      this command again
    next_shell: >-
      cd / && runuser --user=postgres -- psql --port={{ resilience_postgresql_port }}
      --command="SELECT application_name, client_addr, backend_start FROM pg_stat_replication"
    next_host: "{{ __replication_primaries | first | default('') }}"
    changed: true

- name: check | Check that the standby's settings are not below the primary's
  fraiseql.resilience.require:
    that: __replication_below | length == 0
    message: >-
      Replay will stop on {{ inventory_hostname }}, because PostgreSQL runs there with lower settings than on the primary
      {{ __replication_primaries | first | default('') }}: {{ __replication_below | join(', ') }}
    next_shell: systemctl restart {{ resilience_patroni_unit | replace('.service', '') if resilience_ha_engine == 'patroni'
      else resilience_host.postgresql.unit }}
    next_host: "{{ inventory_hostname }}"
    next_variables: {}
    changed: true
