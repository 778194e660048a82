---
# Included on the first host with a new configuration. Needs: revised, the clusters of all such hosts. Makes the groups of
# plays/begin.yml, and resilience_revised_<cluster>.
- name: site | group_changed_hosts | Check that only one running cluster gets a new configuration
  fraiseql.resilience.require:
    that: revised | length == 1
    message: "The configuration changes for {{ revised | join(' and ') }}, but one run can test only one cluster"
    kind: input
    next_step: run the playbook site for one cluster after the other
    next_variables: {resilience_cluster: "{{ resilience_cluster }}"}

# The change needs the same approvals as with the playbook configure. But site needs no confirmation.
- name: site | group_changed_hosts | Check the approvals and create the evidence folder
  ansible.builtin.include_tasks: ../common/authorize.yml
  vars:
    operation: configure
    resilience_confirm: "{{ resilience_cluster }}"

- name: site | group_changed_hosts | Select the cluster for the configuration change
  ansible.builtin.add_host:
    name: "{{ inventory_hostname }}"
    groups: "resilience_revised_{{ resilience_cluster }}"
  changed_when: false
