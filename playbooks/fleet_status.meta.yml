---
short_description: &purpose Show the status of many clusters on one page, sorted by what needs attention first.
description: |
  Each cluster gets the checks of the playbook status.

  The playbook fails unless every cluster has passed. A cluster that cannot be read is unknown.
argument_specs:
  fleet_status:
    short_description: *purpose
    examples: |
      ansible-playbook fraiseql.resilience.fleet_status --forks 25
      … -e resilience_clusters=orders,shop_*      only these clusters; all by default
      … -e resilience_fleet_directory=pages       where fleet-status.html and fleet-status.json go; the evidence directory by default
      … -e resilience_fleet_task_timeout=600      seconds that a host has for each task; 300 by default
    includes: [known_cluster]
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
      resilience_fleet_task_timeout:
        description: Seconds that a host has for each task.
        type: int
        default: 300
        context: {setting: true}
    return:
      resilience_fleet: The verdict of each cluster.
