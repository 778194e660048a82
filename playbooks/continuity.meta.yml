---
short_description: &purpose Check the continuity plan against the inventory, the repositories and the signed evidence.
description: |
  Print each contradiction and each promise without proof, and write the plan as one page. Nothing is changed on any host.
argument_specs:
  continuity:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.continuity          # reads continuity.yml beside the inventory
      … -e resilience_continuity_file=plans/orders.yml -e resilience_report_directory=/srv/reports
      … -e resilience_continuity_strict=true                                    # also fail for a promise without proof
    includes: [known_cluster]
    options:
      resilience_cluster:
        description: The cluster's name. By default the plan's cluster.
        type: str
      resilience_continuity_file:
        description: The plan. By default `continuity.yml` beside the inventory.
        type: path
        context: {setting: true}
      resilience_continuity_strict:
        description: Whether a promise without proof fails the playbook.
        type: bool
        default: false
    return:
      resilience_continuity_result: The verdict, and the paths of the page and the JSON file.
