---
short_description: &purpose Detect the cluster's problem, its severity, and the runbook for it.
description: |
  Nothing is changed.

  The playbook succeeds if it finds problems. It fails if no observer could read the cluster's state, or if it refuses the severity.
argument_specs:
  detect:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.detect -e resilience_cluster=orders
      … -e resilience_detection_within=30        repeat for up to 30 s, until a runbook matches
      … -e resilience_detection_file=detected.json
      … -e resilience_severity=sev1              set the severity; a lower one than detected needs resilience_severity_reason
      … -e resilience_budget_burn=20             the burn rate of the error budget, if you know it
    includes: [known_cluster]
    options:
      resilience_severity:
        description: The severity that a person reports.
        type: str
        choices: [sev1, sev2, sev3]
        context: {question: Severity}
      resilience_severity_reason:
        description: Why the severity is lower than the detected one.
        type: str
      resilience_detection_within:
        description: Seconds to repeat the check until a runbook matches.
        type: float
        default: 0
      resilience_detection_file:
        description: File for the result as JSON.
        type: path
      resilience_budget_burn:
        description: Burn rate of the error budget, if you know it. The objective allows 1.
        type: float
    return:
      resilience_detection: The problems, their severity and the runbooks.
