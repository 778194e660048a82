---
- name: preflight | Check that each alert can fire and has a receiver
  fraiseql.resilience.require:
    that: __monitoring_mistakes | length == 0
    message: "Some alerts would reach no person. {{ __monitoring_mistakes | join('. ') }}"
    kind: input
    next_step: correct these variables as docs/alerts.md shows, then run this command again
  vars:
    __monitoring_mistakes: "{{ __monitoring_alertmanager.mistakes + __monitoring_prometheus.mistakes }}"
  when: __monitoring_is_observer | bool

- name: preflight | Check that the cluster has the hosts that monitoring needs
  fraiseql.resilience.require:
    that: resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'monitoring') | length == 0
    message: "{{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'monitoring') }}"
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
    next_step: create a separate certificate authority for people as docs/how-to/alerting.md#who-may-open-it shows, or leave monitoring_people_ca empty
  when: __monitoring_is_observer | bool and monitoring_people_ca | length > 0

# Alertmanager can listen for the other observer on an IP address only, not on a host name.
- name: preflight | Read the IP address on which the other observer reaches Alertmanager
  fraiseql.resilience.shell_info:
    cmd: getent ahosts {{ resilience_address | quote }} | head -n 1 | cut -d ' ' -f 1
  register: __monitoring_own
  when: __monitoring_is_observer | bool and resilience_layout.observers | length > 1
