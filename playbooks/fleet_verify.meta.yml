---
short_description: &purpose Verify a backup of many clusters, and show the results on one page.
description: |
  It runs the playbook verify for each cluster, so each cluster gets its own evidence.

  The playbook fails unless every cluster has passed.
argument_specs:
  fleet_verify:
    short_description: *purpose
    examples: |
      ansible-playbook fraiseql.resilience.fleet_verify --check      # show what would be restored
      ansible-playbook fraiseql.resilience.fleet_verify
      … -e resilience_clusters=orders,shop_*       only these clusters; all by default
      … -e resilience_fleet_directory=pages        where fleet-verify.html and fleet-verify.json go; the evidence directory by default
      … -e resilience_fleet_parallel=8             clusters at the same time; 4 by default
      … -e resilience_fleet_verify_timeout=7200    seconds for each cluster; one day by default
    includes: [known_cluster, verify]
    options:
      resilience_cluster:
        description: Not allowed here. Use `resilience_clusters`.
        type: str
      resilience_clusters:
        description: Names or patterns, such as orders,shop_*. By default all clusters of the inventory.
        type: list
        elements: str
        context: {question: Clusters}
      resilience_fleet_directory:
        description: Directory for the page and its JSON file. By default the evidence directory.
        type: path
        context: {setting: true}
      resilience_fleet_parallel:
        description: Clusters that are verified at the same time.
        type: int
        default: 4
        context: {setting: true}
      resilience_fleet_verify_timeout:
        description: Seconds that the verification of one cluster may take.
        type: int
        default: 86400
        context: {setting: true}
    return:
      resilience_fleet: The verdict of each cluster.
