---
# Included once the cluster's name and hosts are checked. Needs: confirmed. Sets: resilience_layout, and on the cluster's hosts
# resilience_host. The groups: plays/begin.yml.
- name: common | group_hosts | Keep the description of the cluster
  ansible.builtin.set_fact:
    resilience_layout: "{{ confirmed.layout }}"
  delegate_to: localhost
  delegate_facts: true

# These variables are weaker than those of the role cluster, which also knows the host's version of PostgreSQL.
- name: common | group_hosts | Group the cluster's hosts by function
  ansible.builtin.add_host:
    name: "{{ item.name }}"
    groups: "{{ item.groups }}"
    resilience_layout: "{{ confirmed.layout }}"
    resilience_host: "{{ confirmed.layout.hosts[item.name] }}"
  loop: "{{ confirmed.hosts }}"
  loop_control:
    label: "{{ item.name }}"
  changed_when: false
