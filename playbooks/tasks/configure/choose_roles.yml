---
# Included on each host. May have: among, if only these roles can differ.
# Sets: configure_roles, the roles that write the host's configuration, in their order; configure_missing, the roles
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
    configure_roles: "{{ wanted | reject('in', configure_absent.stdout_lines) }}"
    configure_missing: "{{ wanted | select('in', configure_absent.stdout_lines) }}"
  vars:
    # Only the playbook site changes the other roles.
    wanted: "{{ among | default(resilience_host.roles) | reject('in', ['etcd', 'observer', 'fast_failover', 'backup', 'verification']) }}"

- name: configure | choose_roles | Show roles that only the playbook site sets up
  ansible.builtin.debug:
    msg: "These roles are not set up on {{ inventory_hostname }}: {{ configure_missing | join(', ') }}. The playbook site sets them up"
  when: configure_missing | length > 0
