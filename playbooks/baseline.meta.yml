---
short_description: &purpose Learn the usual values of the health checks from the last weeks, without incidents.
description: |
  Each member and observer gets limits for each hour of the week.
argument_specs:
  baseline:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.baseline -e resilience_cluster=orders -e resilience_confirm=orders
      … -e resilience_baseline_mode=replace
                                          replace the old baseline, after the service was made faster or slower on purpose
      … -e resilience_baseline_weeks=2
      … -e '{"resilience_incidents": [{"begin_utc": "2026-11-26T18:00:00Z", "end_utc": "2026-11-26T18:20:00Z"}]}'
                                          instead of the times in which observers saw transactions fail
      … --check --diff                    show the new limits; nothing is changed
    includes: [known_cluster]
    options:
      resilience_confirm:
        description: The name of the cluster again. Not needed with `--check`.
        type: str
      resilience_baseline_mode:
        description: Whether to keep an existing baseline, or to replace it after the service was made faster or slower on purpose.
        type: str
        choices: [keep, replace]
        default: keep
      resilience_baseline_weeks:
        description: Age in weeks of the oldest samples that count. More than 4 needs `resilience_incidents`.
        type: int
        default: 4
        context: {setting: true}
      resilience_baseline_least_samples:
        description: Samples that an hour of the week needs. With fewer, the check's own limits apply.
        type: int
        default: 1000
        context: {setting: true}
      resilience_baseline_least_hours:
        description: Hours of the week that need enough samples.
        type: int
        default: 24
        context: {setting: true}
      resilience_incidents:
        description: >-
          Periods that do not count, each as `{begin_utc, end_utc}`. By default the times in which observers saw transactions fail.
        type: list
        elements: dict
        context: {setting: true}
