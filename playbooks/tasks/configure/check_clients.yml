---
# Included on the observer after a host has changed. Fails if a client cannot write, or if the cluster is not healthy.
- name: configure | check_clients | Log in as an application at the gateways and the changed host
  ansible.builtin.include_tasks: ../common/try_application_login.yml
  vars:
    members: "{{ [inventory_hostname] }}"

- name: configure | check_clients | Check that applications can log in
  fraiseql.resilience.require:
    that: application_session.verdict == 'passed'
    message: "The new configuration is undone, because applications cannot log in: {{ application_session.reason }}"
    changed: true

- name: configure | check_clients | Read the cluster's state from the observer
  fraiseql.resilience.cluster_info:
    healthy_within: 15
  register: configure_seen

- name: configure | check_clients | Check that the cluster is healthy
  fraiseql.resilience.require:
    that: configure_seen.verdict == 'passed'
    message: >-
      The new configuration is undone, because the cluster is not healthy: {{ configure_seen.hazards | map(attribute='detail') | join('; ') }}
    changed: true

- name: configure | check_clients | Wait until every probe client writes
  fraiseql.resilience.recovery_probe:
    state: recovered_awaited
    since_ns: "{{ hostvars[observer].resilience_probe.clock.monotonic_ns }}"
    timeout: 20
  register: configure_clients

- name: configure | check_clients | Check that no client transaction failed
  fraiseql.resilience.require:
    that: outcomes.failed + outcomes.unknown <= hostvars[hostvars[observer].cluster.primary].configure_cut_off | default(0)
    message: >-
      The new configuration is undone, because {{ outcomes.failed }} transactions of the test clients failed during the change, and
      {{ outcomes.unknown }} got no answer:
      {{ configure_clients.status.last_error | default('no error text') }}
    changed: true
  vars:
    outcomes: "{{ configure_clients.status.outcomes }}"
