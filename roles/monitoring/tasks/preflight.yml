---
- name: preflight | Check that each severity of alerts has a receiver
  fraiseql.resilience.require:
    that:
      - __monitoring_lonely | length == 0
      - monitoring_watchdog_url | default('', true) | length > 0
    message: >-
      Some alerts would have no receiver. Severities without a receiver in monitoring_receivers: {{ __monitoring_lonely | join(', ') or 'none' }}.
      monitoring_watchdog_url is {{ 'set' if monitoring_watchdog_url | default('', true) | length > 0 else 'missing' }}
    kind: input
    next_step: >-
      add a receiver for each severity (sev1, sev2, sev3), and set monitoring_watchdog_url to a service outside this site that pages when
      Alertmanager is silent
  vars:
    # A receiver of a later step does not count, because Alertmanager does not notify it at once.
    __monitoring_lonely: >-
      {%- set called = [] -%}
      {%- for receiver in monitoring_receivers if receiver.step | default(1) | int == 1 -%}
      {%- set _ = called.extend(receiver.severities) -%}
      {%- endfor -%}
      {{ ['sev1', 'sev2', 'sev3'] | reject('in', called) }}
  when: __monitoring_is_observer | bool

- name: preflight | Check that the settings of each alert receiver are complete
  fraiseql.resilience.require:
    that: __monitoring_lacking | length == 0
    message: >-
      monitoring_receivers is incomplete: {{ __monitoring_lacking | join('; ') }}
    kind: input
  vars:
    __monitoring_needs:
      pagerduty: [secret]
      opsgenie: [secret]
      slack: [secret]
      teams: [secret]
      mail: [to, from, smarthost]
      webhook: [url]
      ntfy: [url, name]
    __monitoring_lacking: >-
      {%- set found = [] -%}
      {%- for receiver in monitoring_receivers -%}
      {%- for name in __monitoring_needs[receiver.kind] if receiver[name] | default('', true) | length == 0 -%}
      {%- set _ = found.append(receiver.kind ~ ' needs ' ~ name) -%}
      {%- endfor -%}
      {%- if receiver.kind == 'mail' and receiver.user is defined and receiver.secret | default('', true) | length == 0 -%}
      {%- set _ = found.append('mail with a user needs secret') -%}
      {%- endif -%}
      {%- if receiver.kind == 'ntfy' and responder_port | default(8010) | int == 0 -%}
      {%- set _ = found.append('ntfy needs the responder, but responder_port is 0') -%}
      {%- endif -%}
      {%- if receiver.kind == 'teams' and ansible_facts['distribution_major_version'] | default('') == '12' -%}
      {%- set _ = found.append('teams needs Alertmanager 0.28, and Debian 12 has 0.25') -%}
      {%- endif -%}
      {%- endfor -%}
      {{ found }}
  when: __monitoring_is_observer | bool

# Alertmanager does not know whether an alert was acknowledged in the other pager, and would notify the next receiver anyway.
- name: preflight | Check that only one program escalates each severity
  fraiseql.resilience.require:
    that: __monitoring_twice | length == 0
    message: >-
      Alertmanager and another pager would both escalate alerts of severity {{ __monitoring_twice | join(', ') }}. Alertmanager does not know
      whether an alert was acknowledged in the other pager
    kind: input
    next_step: >-
      remove these severities from the receivers with step 2 or 3 in monitoring_receivers, or set escalates to false for a pager without an
      escalation of its own
  vars:
    __monitoring_pagers: >-
      {%- set found = [] -%}
      {%- for receiver in monitoring_receivers if receiver.escalates | default(receiver.kind in ['pagerduty', 'opsgenie']) | bool -%}
      {%- set _ = found.extend(receiver.severities) -%}
      {%- endfor -%}
      {{ found }}
    __monitoring_twice: >-
      {{ monitoring_receivers | selectattr('step', 'defined') | rejectattr('step', '==', 1) | map(attribute='severities') | flatten | unique | sort
         | select('in', __monitoring_pagers) }}
  when: __monitoring_is_observer | bool

# Without a maximum age for a repository, its alert cannot fire.
- name: preflight | Check that alerts have a maximum backup age for each repository
  fraiseql.resilience.require:
    that: __monitoring_ageless | length == 0
    message: "No alert would report old backups or old restore tests, because a maximum age is missing: {{ __monitoring_ageless | join('; ') }}"
    kind: input
    next_step: add the maximum age for the named repository to each of these variables, or remove the variable to use its default
  vars:
    __monitoring_stores: >-
      {{ groups[resilience_repositories_group] | default([]) | select('in', groups[resilience_cluster]) | map('extract', hostvars)
         | map(attribute='pgbackrest_s3_endpoint', default='') | select }}
    __monitoring_ageless: >-
      {%- set found = [] -%}
      {%- for name, ages in {
            'monitoring_backup_age_seconds': monitoring_backup_age_seconds,
            'monitoring_full_backup_age_seconds': monitoring_full_backup_age_seconds,
            'monitoring_verification_age_seconds': monitoring_verification_age_seconds}.items() -%}
      {%- for repo in (['1', '2'] if __monitoring_stores | length > 0 else ['1']) | difference(ages | map('string')) -%}
      {%- set _ = found.append(name ~ ' lacks repository ' ~ repo) -%}
      {%- endfor -%}
      {%- endfor -%}
      {{ found }}
  when: __monitoring_is_observer | bool

- name: preflight | Check that the cluster has the hosts that monitoring needs
  fraiseql.resilience.require:
    that: __resilience_placed | fraiseql.resilience.layout_problem('monitoring') | length == 0
    message: "{{ __resilience_placed | fraiseql.resilience.layout_problem('monitoring') }}"
    kind: input

- name: preflight | Check that people and hosts have different certificate authorities
  fraiseql.resilience.require:
    that:
      - monitoring_people_ca is file
      - lookup('ansible.builtin.file', monitoring_people_ca) != lookup('ansible.builtin.file', resilience_tls_ca)
    message: >-
      monitoring_people_ca ({{ monitoring_people_ca }}) {{ 'is the authority of the hosts. Its certificates give the right to change the
      cluster, so people need certificates from another authority' if monitoring_people_ca is file else 'is not a file on the control node' }}
    kind: input
    next_step: create a separate certificate authority for people as docs/dashboard.md shows, or leave monitoring_people_ca empty
  when: __monitoring_is_observer | bool and monitoring_people_ca | length > 0

# Alertmanager can listen for the other observer on an IP address only, not on a host name.
- name: preflight | Read the IP address on which the other observer reaches Alertmanager
  fraiseql.resilience.shell_info:
    cmd: getent ahosts {{ resilience_address | quote }} | head -n 1 | cut -d ' ' -f 1
  register: __monitoring_own
  when: __monitoring_is_observer | bool and __monitoring_observers | length == 2
