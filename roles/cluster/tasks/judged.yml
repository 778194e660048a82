---
- name: judged | Check that the host is in the group of its cluster
  fraiseql.resilience.require:
    that: inventory_hostname in groups[resilience_cluster] | default([])
    message: >-
      resilience_cluster is {{ resilience_cluster }}, but {{ inventory_hostname }} is not in a group with this name. Possible:
      {{ group_names | join(', ') }}
    kind: input
    next_step: set resilience_cluster to the group that contains all hosts of the cluster

- name: judged | Check the characters in the names of cluster and stanza
  fraiseql.resilience.require:
    that:
      - resilience_cluster | string is match('[A-Za-z0-9][A-Za-z0-9._-]*$')
      - resilience_stanza | string is match('[A-Za-z0-9][A-Za-z0-9._-]*$')
      - resilience_postgresql_cluster_name | string is match('[A-Za-z0-9][A-Za-z0-9._]*$')
    message: >-
      A name has characters that paths or systemd units cannot have: resilience_cluster {{ resilience_cluster }}, resilience_stanza
      {{ resilience_stanza }}, or resilience_postgresql_cluster_name {{ resilience_postgresql_cluster_name }}. Possible: letters, digits,
      dots and underscores; the first two may also have dashes
    kind: input

- name: judged | Check that each member has a different replication slot
  fraiseql.resilience.require:
    that:
      - __resilience_confirmers | reject('match', '^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$') | length == 0
      - __resilience_slots | unique | length == __resilience_slots | length
    message: >-
      Two hosts would use the same replication slot, or a name is not valid. Each member and pg_receivewal need a slot of their own. Given:
      {{ __resilience_confirmers | join(', ') }}; their slots: {{ __resilience_slots | join(', ') }}.
      Possible: up to 63 letters, digits, dots, dashes and underscores
    kind: input
    next_step: rename these hosts in the inventory, so that their names differ in more than upper case, dots and dashes

- name: judged | Check that resilience_objectives is complete
  fraiseql.resilience.require:
    that: __resilience_lacking | length == 0
    message: >-
      resilience_objectives is incomplete: it lacks {{ __resilience_lacking | join(', ') }}. Given: {{ resilience_objectives }}
    kind: input
    next_step: add the missing objectives to resilience_objectives
  vars:
    __resilience_lacking: >-
      {{ ['rto_seconds', 'rpo_seconds', 'availability_percent', 'availability_window_days', 'retention_days']
         | reject('in', resilience_objectives) }}

- name: judged | Check that resilience_objectives has valid numbers
  fraiseql.resilience.require:
    that:
      - resilience_objectives.rto_seconds | float > 0
      - resilience_objectives.rpo_seconds | float(-1) >= 0
      - 0 < resilience_objectives.availability_percent | float <= 100
      - resilience_objectives.availability_window_days | float > 0
      - resilience_objectives.retention_days | float >= 1
    message: >-
      resilience_objectives has invalid values. Given: {{ resilience_objectives }}. Possible: rpo_seconds 0 or more,
      retention_days 1 or more, availability_percent above 0 and up to 100, all others above 0
    kind: input
    next_step: correct resilience_objectives

- name: judged | Check that the RTO fits the availability objective
  fraiseql.resilience.require:
    that: resilience_objectives.rto_seconds | float <= __resilience_budget_seconds | float
    message: >-
      One recovery could use more than the allowed outage time: {{ resilience_objectives.availability_percent }} % availability in
      {{ resilience_objectives.availability_window_days }} days allows {{ '%.0f' | format(__resilience_budget_seconds | float) }} s of outage,
      but rto_seconds is {{ resilience_objectives.rto_seconds }}
    kind: input
    next_step: lower rto_seconds or availability_percent, or raise availability_window_days, in resilience_objectives

- name: judged | Check the levels and values in resilience_severities
  fraiseql.resilience.require:
    that: __resilience_strange | length == 0
    message: >-
      resilience_severities has invalid values: {{ __resilience_strange | join(', ') }}. Possible: the levels
      {{ __resilience_severity_levels | join(', ') }}, each with {{ __resilience_severity_levels.sev1 | join(', ') }}; seconds are whole
      numbers above 0
    kind: input
    next_step: correct resilience_severities
  vars:
    __resilience_strange: >-
      {%- set found = [] -%}
      {%- for level, changes in resilience_severities.items() -%}
      {%- if level not in __resilience_severity_levels or changes is not mapping -%}
      {%- set _ = found.append(level) -%}
      {%- else -%}
      {%- for name, value in changes.items() if name not in __resilience_severity_levels.sev1
            or (name is match('.*_seconds$') and value | int < 1)
            or (name in ['escalation', 'approvers', 'informed'] and (value is string or value is not sequence)) -%}
      {%- set _ = found.append(level ~ '.' ~ name ~ '=' ~ value) -%}
      {%- endfor -%}
      {%- endif -%}
      {%- endfor -%}
      {{ found }}

- name: judged | Store in a variable that the cluster's variables are valid
  ansible.builtin.set_fact:
    __resilience_judged: "{{ __resilience_judging }}"
