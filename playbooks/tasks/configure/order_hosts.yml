---
# Included on the observer. Needs: cluster. Makes the group resilience_configured_<cluster>.
- name: configure | order_hosts | Show the order in which hosts are changed
  ansible.builtin.debug:
    msg: "The configuration changes on {{ ordered | join(', then ') }}"
  vars: &ordered
    ordered: "{{ resilience_layout | fraiseql.resilience.trial_order(cluster) }}"

- name: configure | order_hosts | Group the hosts in the order of the change
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: "resilience_configured_{{ resilience_cluster }}"
  loop: "{{ ordered }}"
  vars: *ordered
  changed_when: false
