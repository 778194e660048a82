---
# Included on a new host, once the cluster runs. Sets up the rest of the host, as the playbook site does.
# All hosts have the same loop. Otherwise, Ansible would run the roles of the first host before those that only another host has.
- name: new_host | complete_host | Set up timers, verification and monitoring on the host
  ansible.builtin.include_tasks: complete_role.yml
  loop: [etcd, gateway, observer, fast_failover, backup, health, verification, responder, monitoring]
  loop_control:
    loop_var: part

- name: new_host | complete_host | Remove the mark that the host's setup is incomplete
  fraiseql.resilience.owned_files:
    files:
      - {dest: /var/lib/fraiseql-resilience/incomplete, state: absent}
