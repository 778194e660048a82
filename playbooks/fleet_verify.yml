---
# Purpose, examples and inputs: fleet_verify.meta.yml
- name: Verify a backup of each cluster
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Choose the clusters of the fleet
      fraiseql.resilience.fleet:
        state: chosen
        clusters: "{{ resilience_clusters | default(omit) }}"
      register: chosen

    - name: Verify all clusters and summarise the results
      ansible.builtin.import_tasks: tasks/status/summarise_fleet.yml
      vars:
        fleet_state: verified
