---
# For the playbook exercise. Needs: __monitoring_contacts, the name of each person's receiver. Registers: resilience_contacted.
- name: contacts | Check that each contact's receiver exists
  fraiseql.resilience.require:
    that: __monitoring_unknown | length == 0 and resilience_layout.monitoring
    message: >-
      {{ 'The continuity plan names receivers that do not exist: ' ~ __monitoring_unknown | join(', ') if resilience_layout.monitoring
         else 'The continuity plan names receivers, but resilience_monitoring is false' }}
    kind: input
    next_step: correct the plan, or set resilience_monitoring and the names in monitoring_receivers
  vars:
    __monitoring_unknown: "{{ __monitoring_contacts.values() | reject('in', monitoring_receivers | map(attribute='name', default='') | list) }}"

- name: contacts | Send a DRILL message to each contact, and wait for the answers
  fraiseql.resilience.contact_trial:
    # The receivers' trials follow that of a watchdog.
    contacts: >-
      {%- set found, names = [], monitoring_receivers | map(attribute='name', default='') | list -%}
      {%- for person, receiver in __monitoring_contacts.items() -%}
      {%- set trial = __monitoring_alertmanager.trials[names.index(receiver) - names | length] -%}
      {%- set _ = found.append({'name': person, 'severity': trial.severity, 'part': trial.part, 'config': trial.config}) -%}
      {%- endfor -%}
      {{ found }}
    cluster: "{{ resilience_cluster }}"
    seconds: "{{ resilience_exercise_seconds | default(omit) }}"
    url: "https://{{ resilience_host.place }}:{{ monitoring_alertmanager_port }}"
    ca: "{{ resilience_host.tls.ca }}"
    cert: "{{ resilience_host.monitoring_tls.cert }}"
    key: "{{ resilience_host.monitoring_tls.key }}"
  register: resilience_contacted # noqa: var-naming[no-role-prefix]
  vars:
    # As in receivers.yml.
    ansible_no_target_syslog: true
