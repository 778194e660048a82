---
# Included on a host that has changed. Needs: observer, resilience_client_login. Fails if the application's own role is refused.

# PgBouncer keeps its connections, so it would notice a new rule in pg_hba.conf only later. So each gateway also logs in at the member.
- name: configure | check_login | Log in with the application's role
  fraiseql.resilience.client_write_info:
    gateways: "{{ way.to }}"
    login: "{{ resilience_client_login }}"
    timeout: "{{ resilience_client_timeout | default(omit, true) }}"
  delegate_to: "{{ way.sender }}"
  loop: "{{ [{'sender': observer, 'to': resilience_client_gateways | default([], true)}] + to_member }}"
  loop_control:
    loop_var: way
    label: "from {{ way.sender }}"
  vars:
    member:
      name: "{{ inventory_hostname }}"
      host: "{{ resilience_host.address }}"
      port: "{{ resilience_host.settings.resilience_postgresql_port }}"
    to_member: "{{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.gateways if 'postgresql' in configure_roles
      else [], sender='name') | map('combine', {'to': [member]}) }}"
  register: configure_logins

- name: configure | check_login | Check that the application's role can log in
  fraiseql.resilience.require:
    that: refused_logins | length == 0
    message: >-
      The new configuration is undone, because role {{ resilience_client_login.user }} (resilience_client_login) cannot log in or write:
      {{ refused_logins | map(attribute='name') | zip(refused_logins | map(attribute='reason')) | map('join', ': ') | join('; ') }}
    changed: true
  vars:
    # A standby has accepted the login if it says that it is a standby.
    refused_logins: >-
      {{ configure_logins.results[0].gateways | selectattr('fault')
         + configure_logins.results[1:] | map(attribute='gateways') | flatten | rejectattr('fault', 'in', ['', 'standby']) }}
