---
minor_changes:
  - The collection works with PostgreSQL 18, pgBackRest 2.60, Patroni 4.1 and Prometheus 3.5.
  - lab - ``lab_newer_versions`` installs these versions. Network faults also work with ``lab_ipv6``.
  - site - adopts a Patroni whose REST API uses TLS (``resilience_patroni_tls``).
bugfixes:
  - restore - with Patroni, the fence waits until the logging collector has ended. Before, the restore could stop with all members down.
  - restore - if the recovery fails, the error also quotes the log of the logging collector.
  - site - refuses an adoption if the repository host, a gateway or an observer already serves another cluster with the same name.
  - site - creates a slot again if it has lost its WAL.
  - site - no longer advises to move the files of a cluster that can be adopted.
