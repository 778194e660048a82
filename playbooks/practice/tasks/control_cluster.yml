---
# Reads the cluster's state until it shows the fault. Needs: expected. Sets: looked.
- name: control_cluster | Write a WAL segment on the primary
  ansible.builtin.command:
    argv:
      - runuser
      - --user=postgres
      - --
      - psql
      - -XAtq
      - --dbname=dbname=postgres options=-csearch_path=pg_catalog
      - --port={{ resilience_layout.hosts[cluster.primary].settings.resilience_postgresql_port }}
      - --command=SELECT pg_switch_wal() FROM pg_logical_emit_message(true, 'resilience', 'control')
    chdir: /
  delegate_to: "{{ cluster.primary }}"
  changed_when: true

- name: control_cluster | Read the cluster's state from the observer
  fraiseql.resilience.cluster_info:
    healthy_within: "{{ 0 if expected else 30 }}"
  register: control_seen
  # pgBackRest retries for 30 seconds before it reports the failure.
  until: not expected or controls[control].found.name in control_seen.hazards | map(attribute='code')
  retries: 90
  delay: 1
  failed_when: false

- name: control_cluster | Store in a variable what the check found
  ansible.builtin.set_fact:
    looked: >-
      {%- set found = [] -%}
      {%- for hazard in control_seen.hazards | default([]) -%}
      {%- set _ = found.append({'name': hazard.code, 'verdict': hazard.verdict, 'reason': hazard.detail}) -%}
      {%- endfor -%}
      {{ found }}
