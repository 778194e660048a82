---
# Included on a new host by complete_host.yml. Needs: part, the name of a role.
- name: new_host | complete_role | Run the role if the host needs it
  ansible.builtin.include_role:
    name: "fraiseql.resilience.{{ part }}"
  # A member has had its health agent since it began to stream. On other hosts, the playbook site sets up etcd.
  when: part in resilience_host.roles and part != ('health' if 'members' in resilience_host.functions else 'etcd')
