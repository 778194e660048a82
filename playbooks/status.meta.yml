---
short_description: &purpose "Show whether clients can write, and whether the cluster could be recovered now: one screen, and a JSON document."
description: |
  Nothing is changed, but one transaction without a row is committed through each gateway.

  The playbook fails unless the verdict is passed. A check that cannot run is unknown, and then the playbook fails too.
argument_specs:
  status:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.status -e resilience_cluster=orders
      … -e resilience_status_file=status.json
      … -e resilience_verification_days=2      how old the last restore of a backup may be; 7 by default
      … -e resilience_client_timeout=30        seconds that a commit may take; 10 by default
    includes: [known_cluster]
    options:
      resilience_status_file:
        description: File for the result as JSON.
        type: path
    return:
      resilience_status: The result as JSON.
