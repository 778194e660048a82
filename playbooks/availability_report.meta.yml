---
short_description: &purpose "Report how long the service was available in a period: a page for people, and JSON for programs."
description: |
  Nothing is changed on any host.

  This playbook succeeds even if the report's verdict is failed. Read the verdict in the report.
argument_specs:
  availability_report:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.availability_report -e resilience_cluster=orders -e resilience_report_month=2026-11
      …                                                        without a month: the last 30 days
      … -e resilience_report_directory=/srv/reports
    includes: [known_cluster]
    options:
      resilience_report_month:
        description: The month in UTC, such as 2026-11. By default the last 30 days.
        type: str
        context: {question: Month}
    return:
      resilience_availability_report: The verdict, and the paths of the page and the JSON file.
