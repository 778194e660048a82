---
major_changes:
  - site - with ``resilience_adopt``, adopts a running cluster with its data, rules, slots and pgBackRest repository. The playbook
    ``adoption_undo`` restores the earlier configuration.
minor_changes:
  - site - adopts a cluster that Patroni runs with its own etcd. ``resilience_patroni_config`` names Patroni's file.
  - site - ``--check --diff`` names files with secrets, and shows the files of a new member.
  - postgresql - a planned restart takes a checkpoint first, so that clients wait for a shorter time.
  - runbooks - commands that change the data directory take it from the new parameter ``DATA``.
  - lab - ``lab_jump_host`` and ``lab_ipv6``. Hosts with a login other than root run no program from ``/tmp``.
  - cluster - ``resilience_postgresql_data_directory`` sets another data directory than Debian's.
  - postgresql - ``postgresql_archive_also`` gives each WAL segment to another program, too.
bugfixes:
  - health - agents reload on one host after the other.
  - pgbackrest - the server also listens on IPv6 if the host has such an address.
  - observer - a commit right before an immediate shutdown no longer counts as acknowledged without its standby.
