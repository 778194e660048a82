---
# Included on localhost once the cluster's name and hosts are checked. Needs: confirmed. The groups: plays/begin.yml.
- name: common | group_hosts | Group the cluster's hosts by function
  ansible.builtin.add_host:
    name: "{{ item.name }}"
    groups: "{{ item.groups }}"
  loop: "{{ confirmed.hosts }}"
  loop_control:
    label: "{{ item.name }}"
  changed_when: false
