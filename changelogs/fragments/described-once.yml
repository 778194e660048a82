---
minor_changes:
  - site - runs only the roles whose inputs, files, packages, units or database roles differ from the last setup. ``resilience_site_mode=full`` runs all.
  - site - lists all mistakes of the inventory together.
  - cluster - ``resilience_objectives`` may name only the objectives that differ from the defaults.
  - site, configure - ``--diff`` only names the collection's programs and pages.
  - continuity - folders of evidence that cannot be trusted for the same reason are one finding.
  - acknowledge, backup_report, keys, repository_audit - end with their result.
breaking_changes:
  - pgbackrest, postgresql, observer - the variables ``pgbackrest_postgresql_version``, ``pgbackrest_postgresql_path``,
    ``pgbackrest_postgresql_port``, ``pgbackrest_health_port``, ``postgresql_health_port`` and ``observer_gateway_port`` are removed.
    The roles read these values from the host that they belong to.
