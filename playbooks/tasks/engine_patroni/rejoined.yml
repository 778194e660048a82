---
# Included on a missing member if Patroni manages the cluster. Patroni makes the member a standby again by itself: it rewinds it, or
# restores it from the repository. Needs: descriptor, new_host, observer.
- name: engine_patroni | rejoined | End the rejoin here in check mode
  ansible.builtin.meta: end_play
  when: ansible_check_mode

# Patroni waits without a limit for the shutdown of a former leader, and takes no request meanwhile.
- name: engine_patroni | rejoined | End a shutdown that hangs
  fraiseql.resilience.fencing:
    member: "{{ inventory_hostname }}"
    method: host
  when: hostvars[observer].cluster.members | selectattr('name', '==', inventory_hostname) | selectattr('reason', 'search', 'shutting down') | length > 0

- name: engine_patroni | rejoined | Allow Patroni to start on the member
  fraiseql.resilience.fencing:
    member: "{{ inventory_hostname }}"
    method: host
    state: unfenced
  when: descriptor.stat.exists

- name: engine_patroni | rejoined | Start Patroni on the member
  ansible.builtin.systemd_service:
    name: "{{ resilience_patroni_unit | default('patroni.service') }}"
    enabled: true
    state: started
  when: not new_host

- name: engine_patroni | rejoined | Create the login roles that the member will use
  ansible.builtin.include_tasks: ../logins_created.yml
  when: new_host

- name: engine_patroni | rejoined | Mark the new member's setup as incomplete
  ansible.builtin.include_tasks: ../host_begun.yml
  when: new_host

- name: engine_patroni | rejoined | Set up the new member under Patroni
  ansible.builtin.include_role:
    name: "fraiseql.resilience.{{ part }}"
  vars:
    resilience_ha_engine: patroni
  loop: [postgresql, pgbackrest, patroni, health]
  loop_control:
    loop_var: part
  when: new_host
