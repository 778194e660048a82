---
# Verify a backup of many clusters, and show the results on one page. It runs the playbook verify for each cluster, so each cluster gets its
# own evidence.
#
#   ansible-playbook fraiseql.resilience.fleet_verify --check      # show what would be restored
#   ansible-playbook fraiseql.resilience.fleet_verify
#   … -e resilience_clusters=orders,shop_*       only these clusters; all by default
#   … -e resilience_fleet_directory=pages        where fleet-verify.html and fleet-verify.json go; the evidence directory by default
#   … -e resilience_fleet_parallel=8             clusters at the same time; 4 by default
#   … -e resilience_fleet_verify_timeout=7200    seconds for each cluster; one day by default
#
# The variables of verify apply, such as resilience_verify_level and resilience_verify_repo. The playbook fails unless every cluster has passed.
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
      ansible.builtin.import_tasks: tasks/fleet_summarised.yml
      vars:
        fleet_state: verified
