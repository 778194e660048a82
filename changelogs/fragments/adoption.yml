---
major_changes:
  - site - with ``resilience_adopt``, adopts a running cluster with its data, rules, slots and pgBackRest repository. The playbook
    ``adoption_undo`` restores the earlier configuration.
minor_changes:
  - cluster - ``resilience_postgresql_data_directory`` sets another data directory than Debian's.
  - postgresql - ``postgresql_archive_also`` gives each WAL segment to another program, too.
bugfixes:
  - health - agents reload on one host after the other.
