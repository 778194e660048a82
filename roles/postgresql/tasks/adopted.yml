---
# Runs on new members, and on members of an adopted cluster. Sets: __postgresql_adopted, which is empty unless the cluster was adopted.
# It has port, kept (the operator's values of managed settings) and hba; on a new member also settings and ident. With Patroni, it has scope,
# quorum, strict and yielded; on a new member also patroni, the primary's configuration.
- name: adopted | Read what a new member inherits from an adopted cluster
  fraiseql.resilience.shell_info:
    cmd: test ! -e /etc/fraiseql-resilience/inheritance.json || cat /etc/fraiseql-resilience/inheritance.json
  delegate_to: "{{ item }}"
  loop: "{{ __postgresql_keepers }}"
  loop_control:
    extended: true
  ignore_unreachable: true
  # Otherwise, a host that does not answer ends the play in spite of ignore_unreachable.
  any_errors_fatal: false
  register: __postgresql_inherited
  no_log: "{{ resilience_secure_logging | bool }}"
  when:
    - "'adopted' not in __postgresql_there.stdout_lines and not __resilience_adopting"
    # The first host that answers is enough.
    - ansible_loop.first or __postgresql_inherited.unreachable | default(false)

- name: adopted | Check that a host has answered whether the cluster was adopted
  fraiseql.resilience.require:
    that: __postgresql_inherited.results | selectattr('rc', 'defined') | length > 0
    message: >-
      {{ __postgresql_keepers | join(', ') }} did not answer. If {{ resilience_cluster }} was adopted, the new member {{ inventory_hostname }}
      needs your settings and rules from one of these hosts
    next_step: start an observer or the repository host, and run this command again
  when: __postgresql_inherited.results | default([]) | selectattr('unreachable', 'defined') | length > 0

# Root does not read pg_hba.conf, because the user postgres could replace it with a link.
- name: adopted | Read the operator's settings and lines in pg_hba.conf
  fraiseql.resilience.shell_info:
    cmd: |
      base64 --wrap=0 /etc/fraiseql-resilience/adopted.json && echo
      runuser --user=postgres -- base64 --wrap=0 {{ (resilience_host.postgresql.config ~ '/pg_hba.conf') | quote }}
  register: __postgresql_own
  no_log: "{{ resilience_secure_logging | bool }}"
  when: "'adopted' in __postgresql_there.stdout_lines"

- name: adopted | Store the operator's settings and rules in a variable
  ansible.builtin.set_fact:
    __postgresql_adopted: >-
      {%- if __postgresql_own is not skipped -%}
      {%- set record, hba = (__postgresql_own.stdout_lines + [''])[:2] | map('b64decode') -%}
      {{ record | from_json | combine({'hba': hba.split(__postgresql_border ~ __postgresql_newline, 1)[1]}
         if __postgresql_border ~ __postgresql_newline in hba else {}) }}
      {%- elif not __resilience_adopting -%}
      {{ __postgresql_inherited.results | default([]) | map(attribute='stdout', default='') | join | default('{}', true) | from_json }}
      {%- elif inventory_hostname in __resilience_adoption.members -%}
      {{ __resilience_adoption.records[inventory_hostname] }}
      {%- else -%}
      {{ __resilience_adoption.inheritance }}
      {%- endif -%}
  no_log: "{{ resilience_secure_logging | bool }}"

- name: adopted | Check that the inventory has the port of the adopted cluster
  fraiseql.resilience.require:
    that: __postgresql_adopted.port | default(resilience_postgresql_port) | int == resilience_postgresql_port | int
    message: >-
      The adopted cluster {{ resilience_cluster }} uses port {{ __postgresql_adopted.port | default('') }}, but resilience_postgresql_port is
      {{ resilience_postgresql_port }}
    kind: input
    next_step: set resilience_postgresql_port to {{ __postgresql_adopted.port | default('') }} in the inventory
