---
# Runs on the members of a cluster that is being adopted. The standbys reconnect with the collection's role, names and slots.
- name: handover | Read whether the member is configured and has data
  ansible.builtin.import_tasks: preflight.yml

- name: handover | Create replication slots on the member
  ansible.builtin.import_tasks: slots.yml

# With the final names, commits would wait for standbys that do not use these names yet.
- name: handover | Keep the number of standbys that confirm commits
  ansible.builtin.set_fact:
    __replication_interim: "{{ __resilience_adoption.interim }}"
  when: inventory_hostname == __resilience_adoption.primary

- name: handover | Use the collection's settings on the primary
  ansible.builtin.include_tasks: handover_settings.yml
  when: inventory_hostname == __resilience_adoption.primary

- name: handover | Use the collection's settings on the standbys
  when: inventory_hostname != __resilience_adoption.primary
  block:
    - name: handover | Write the password file that the standby uses for replication
      ansible.builtin.import_tasks: passfile.yml

    - name: handover | Test the replication login to the primary
      fraiseql.resilience.login_info:
        passfiles: ["{{ __replication_passfile }}"]
        ca: "{{ resilience_host.tls.ca }}"
        servers:
          - name: "{{ __resilience_adoption.primary }}"
            host: "{{ resilience_layout.hosts[__resilience_adoption.primary].address }}"
            port: "{{ hostvars[__resilience_adoption.primary].__resilience_found.host.server.port }}"
      register: __replication_login

    - name: handover | Check that the standby can log in to the primary
      fraiseql.resilience.require:
        that: __replication_login.logins | map(attribute='answer') | unique == ['accepted']
        message: >-
          {{ inventory_hostname }} cannot log in to {{ __resilience_adoption.primary }} as {{ resilience_replication_user }} with TLS. It still
          streams with its earlier settings
        next_step: check resilience_address, the names in the primary's certificate, and the primary's log. Then run this command again
        changed: true

    - name: handover | Use the collection's settings on the standby
      ansible.builtin.include_tasks: handover_settings.yml
