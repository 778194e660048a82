---
short_description: &purpose "Report the backups, verifications and restore tests of a month: a page for people, and JSON for programs."
description: |
  Nothing is changed on any host.

  This playbook succeeds even if the report's verdict is failed. Read the verdict in the report.
argument_specs:
  backup_report:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.backup_report -e resilience_cluster=orders -e resilience_report_month=2026-11
      …                                                  without a month: the last 30 days
      … -e resilience_report_directory=/srv/reports
    includes: [known_cluster]
    options:
      resilience_report_month:
        description: The month in UTC, such as 2026-11. By default the last 30 days.
        type: str
        context: {question: Month}
    return:
      resilience_backup_report: The verdict, and the paths of the page and the JSON file.
