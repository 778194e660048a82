---
# Included on each host. Sets: configure_roles, the roles that write the host's configuration, in their order; configure_missing, the roles
# that the playbook site must set up first.
- name: configure | choose_roles | Read which roles are not set up on the host
  fraiseql.resilience.shell_info:
    cmd: |
      cd /etc/systemd/system
      test -e pgbackrest.service || echo pgbackrest
      test -e /usr/local/lib/fraiseql-resilience/login_secrets.py || echo gateway
      test -e resilience-health.service || echo health
      test -e resilience-responder.service || echo responder
      test -d prometheus-node-exporter.service.d || echo monitoring
      test -e {{ application_service | default('') | quote }}.service -o -d {{ application_service | default('') | quote }}.service.d ||
        echo application
  register: configure_absent

- name: configure | choose_roles | Store in a variable which roles configure the host
  ansible.builtin.set_fact:
    # A fact cache may still have the results of an earlier run.
    cacheable: true
    resilience_differs: false
    resilience_revised: []
    configure_roles: "{{ wanted | split | reject('in', configure_absent.stdout_lines) }}"
    configure_missing: "{{ wanted | split | select('in', configure_absent.stdout_lines) }}"
  vars:
    is_member: "{{ resilience_members_group | default('members') in group_names }}"
    is_repository: "{{ resilience_repositories_group | default('repositories') in group_names }}"
    is_gateway: "{{ resilience_gateways_group | default('gateways') in group_names }}"
    is_observer: "{{ resilience_observers_group | default('observers') in group_names }}"
    runs_etcd: "{{ resilience_etcd_group | default('etcd') in group_names }}"
    runs_application: "{{ resilience_applications_group | default('applications') in group_names }}"
    monitored: "{{ resilience_monitoring | default(false) | bool }}"
    wanted: >-
      {{ 'postgresql' if is_member else '' }}
      {{ 'pgbackrest' if is_member or is_repository else '' }}
      {{ ('patroni' if resilience_ha_engine | default('manual') == 'patroni' else 'replication') if is_member else '' }}
      {{ 'gateway' if is_gateway else '' }}
      {{ 'health' if is_member or is_gateway or is_observer or runs_application else '' }}
      {{ 'responder' if monitored and (is_observer or is_repository) and responder_port | default(8010) | int > 0 else '' }}
      {{ 'monitoring' if monitored and (is_member or is_repository or is_gateway or is_observer or runs_etcd) else '' }}
      {{ 'application' if runs_application else '' }}

- name: configure | choose_roles | Show roles that only the playbook site sets up
  ansible.builtin.debug:
    msg: "These roles are not set up on {{ inventory_hostname }}: {{ configure_missing | join(', ') }}. The playbook site sets them up"
  when: configure_missing | length > 0
