---
# Included on the observer before a drill that freezes or fills the primary's storage: its data move to storage of their own.
- name: prepare_storage | Read the cluster's state from the observer
  fraiseql.resilience.cluster_info:
  register: cluster

- name: prepare_storage | Move the primary's data to a separate file system
  ansible.builtin.include_role:
    name: fraiseql.resilience.lab
    tasks_from: own_storage.yml
  vars:
    lab_faulty_host: "{{ cluster.primary }}"

- name: prepare_storage | Wait until the cluster is healthy
  fraiseql.resilience.cluster_info:
    healthy_within: 60
