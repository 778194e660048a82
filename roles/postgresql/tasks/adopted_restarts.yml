---
# Runs on the members of a cluster that is being adopted. Sets: __postgresql_unarchived, true while the primary cannot archive WAL.
- name: adopted_restarts | Restart members whose settings prevent replication or backups
  when: __postgresql_servers | map(attribute='blocking') | flatten | length > 0 or not __postgresql_servers | map(attribute='archives') is all
  vars:
    __postgresql_servers: "{{ __resilience_adoption.members | map('extract', hostvars, ['__resilience_found', 'host', 'server']) }}"
  block:
    - name: adopted_restarts | Reset values of ALTER SYSTEM that override conf.d/resilience.conf
      fraiseql.resilience.adoption:
        state: restartable
        cluster: "{{ resilience_cluster }}"
        member: "{{ __resilience_adoptee }}"

    - name: adopted_restarts | Restart members one by one if postgresql_restart_allowed is true
      ansible.builtin.include_tasks: restarts.yml

    - name: adopted_restarts | Read the settings that the member uses now
      fraiseql.resilience.adoption_info:
        member: "{{ __resilience_adoptee }}"
      register: __postgresql_now
      no_log: "{{ resilience_secure_logging | bool }}"

    - name: adopted_restarts | Store in a variable whether the primary can archive WAL
      ansible.builtin.set_fact:
        __postgresql_unarchived: "{{ not hostvars[__resilience_adoption.primary].__postgresql_now.host.server.archives }}"

    # A member without data is built from a backup.
    - name: adopted_restarts | Check that the adoption can continue without a restart
      fraiseql.resilience.require:
        that: __postgresql_blocking | length == 0
        message: >-
          The adoption of {{ resilience_cluster }} waits for a restart of {{ inventory_hostname }}, because of
          {{ __postgresql_blocking | join(', ') }}. Clients cannot write for about {{ __resilience_adoption.restart_seconds }} s while the primary restarts
        next_step: run this command again with -e postgresql_restart_allowed=true -e postgresql_restart_primary_allowed=true
        changed: true
      vars:
        __postgresql_blocking: >-
          {{ __postgresql_now.host.server.blocking + (['archive_mode'] if __postgresql_unarchived and inventory_hostname == __resilience_adoption.primary
             and resilience_layout.members | difference(__resilience_adoption.members) else []) }}
