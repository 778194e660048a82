---
# Included on the observer. Needs: cluster. Makes the group resilience_configured_<cluster>: one standby, the other standbys, the gateways,
# the other hosts, the primary, and the hosts of the application. The application may need the cluster's new settings, so it changes last.
- name: configure | order_hosts | Show the order in which hosts are changed
  ansible.builtin.debug:
    msg: "The configuration changes on {{ ordered | join(', then ') }}"
  vars: &ordered
    gateways: "{{ groups['resilience_gateways_' ~ resilience_cluster] | default([]) | sort }}"
    standbys: "{{ cluster.members | map(attribute='name') | sort }}"
    applications: "{{ groups['resilience_applications_' ~ resilience_cluster] | default([]) }}"
    others: >-
      {{ (groups['resilience_repositories_' ~ resilience_cluster] | default([]) + groups['resilience_observers_' ~ resilience_cluster]
          + groups[resilience_etcd_group | default('etcd')] | default([]) | select('in', groups[resilience_cluster]))
         | reject('in', applications) }}
    ordered: >-
      {{ ((standbys + gateways + others) | unique | reject('==', cluster.primary) + [cluster.primary] | select + applications) | unique }}

- name: configure | order_hosts | Group the hosts in the order of the change
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: "resilience_configured_{{ resilience_cluster }}"
  loop: "{{ ordered }}"
  vars: *ordered
  changed_when: false
