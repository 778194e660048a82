---
# Included on a missing member if Patroni manages the cluster. Patroni makes the member a standby again by itself: it rewinds it, or
# restores it from the repository. Needs: setup_marks, new_host, observer.
- name: engine_patroni | rejoin_member | End the rejoin here in check mode
  ansible.builtin.meta: end_play
  when: ansible_check_mode

# Patroni waits without a limit for the shutdown of a former leader, and takes no request meanwhile.
- name: engine_patroni | rejoin_member | End a shutdown that hangs
  fraiseql.resilience.fencing:
    member: "{{ inventory_hostname }}"
    method: host
  when: hostvars[observer].cluster.members | selectattr('name', '==', inventory_hostname) | selectattr('reason', 'search', 'shutting down') | length > 0

- name: engine_patroni | rejoin_member | Allow Patroni to start on the member
  fraiseql.resilience.fencing:
    member: "{{ inventory_hostname }}"
    method: host
    state: unfenced
  when: "'descriptor' in setup_marks.stdout_lines"

- name: engine_patroni | rejoin_member | Start Patroni on the member
  fraiseql.resilience.units:
    names: ["{{ resilience_host.settings.resilience_patroni_unit }}"]
  when: not new_host

- name: engine_patroni | rejoin_member | Create the login roles that the member will use
  ansible.builtin.include_tasks: ../common/create_logins.yml
  when: new_host

- name: engine_patroni | rejoin_member | Mark the new member's setup as incomplete
  ansible.builtin.include_tasks: ../new_host/mark_incomplete.yml
  when: new_host

- name: engine_patroni | rejoin_member | Set up the new member under Patroni
  ansible.builtin.include_role:
    name: "fraiseql.resilience.{{ part }}"
  vars:
    resilience_ha_engine: patroni
  loop: [postgresql, pgbackrest, patroni, health]
  loop_control:
    loop_var: part
  when: new_host
