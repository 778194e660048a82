---
# Included on a member that restarts for its new configuration. Needs: token, deadline, observer. Sets: configure_cut_off, if the member is
# the primary.
- name: configure | restart_server | Restart PostgreSQL with its new settings
  fraiseql.resilience.configuration:
    state: restarted
    token: "{{ token }}"
    deadline: "{{ deadline }}"
    timeout: 60
  register: configure_restarted

- name: configure | restart_server | Wait until the cluster is healthy
  fraiseql.resilience.cluster_info:
    healthy_within: 60
  delegate_to: "{{ observer }}"

- name: configure | restart_server | Wait until every probe client writes
  fraiseql.resilience.recovery_probe:
    state: recovered_awaited
    timeout: 60
  delegate_to: "{{ observer }}"
  register: configure_back

# The restart of a standby must not harm a client. That of the primary ends open transactions, and it was allowed.
- name: configure | restart_server | Store how many transactions the restart of the primary ended
  ansible.builtin.set_fact:
    configure_cut_off: "{{ configure_back.status.outcomes.failed + configure_back.status.outcomes.unknown }}"
  when: inventory_hostname == postgresql_restart_plan.primary
