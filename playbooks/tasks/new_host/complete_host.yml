---
# Included on a new host, once the cluster runs. Sets up the rest of the host, as the playbook site does.
- name: new_host | complete_host | Set up timers, verification and monitoring on the host
  ansible.builtin.include_role:
    name: "fraiseql.resilience.{{ part }}"
  loop: "{{ resilience_host.roles | select('in', ['etcd', 'gateway', 'observer', 'backup', 'health', 'verification', 'responder', 'monitoring']) }}"
  loop_control:
    loop_var: part
  # A member has had its health agent since it began to stream. Any other host has begun as a gateway or an observer.
  when: part not in (['health'] if 'members' in resilience_host.functions else ['etcd', 'gateway', 'observer'])

- name: new_host | complete_host | Remove the mark that the host's setup is incomplete
  fraiseql.resilience.owned_files:
    files:
      - {dest: /var/lib/fraiseql-resilience/incomplete, state: absent}
