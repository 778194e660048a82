---
major_changes:
  - init - a new playbook writes an inventory, secrets and a certificate authority for one, two or three hosts and a bucket.
  - site - only the group ``members`` is required. Without their own hosts, members observe, take backups, test restores and run etcd.
breaking_changes:
  - pgbackrest - the list ``pgbackrest_repositories`` replaces ``pgbackrest_s3_*`` and ``pgbackrest_repo2_path``. It trusts public authorities.
  - repository_audit, repository_restore - ``resilience_s3_ca_file`` defaults to the system's authorities.
  - switchover - all gateways hold their clients, so ``resilience_accept_unheld`` is removed.
  - observer - ledgers are in ``/var/lib/fraiseql-resilience-probe``. Run ``site`` before the next operation.
security_fixes:
  - tls - with issued certificates, monitoring has its own key, which pgBackRest and etcd's peers refuse.
  - patroni - a change through the REST API also needs a password, which only root and postgres can read.
minor_changes:
  - adoption_undo, backup_report, continuity, failback, repository_audit, repository_restore - need no repository host.
  - rotate_repository_key, retire_repository_key - need no repository host.
  - pgbackrest - a cluster can have four repositories, and its repository host can be a member.
  - site - tries new stores, mail servers, ports, disks and certificates before the first change, and names all problems together.
  - gateway - ``gateway_session_databases`` chooses session pooling, and ``gateway_virtual_address`` shares one address with keepalived.
  - etcd - ``site`` and ``rejoin`` put a new host in the place of a lost one.
  - cluster - ``resilience_postgresql_org_packages`` adds the packages of postgresql.org. It is not yet tested.
  - tls - with ``resilience_tls_ca_key``, hosts make their own keys, and ``site`` issues and renews their certificates.
  - site - ends with what the layout survives, what it does not, and which addition helps most.
  - operations - with several observers, an operation runs on one that answers. Members stand in for a single observer.
  - monitoring - is set up if ``monitoring_receivers`` is set. A missing ``monitoring_watchdog_url`` is a warning of ``status``.
  - verify - missing data checksums, and tables in use on a single member, are named limits. They no longer make the verdict unknown.
  - site - accepts Ubuntu 24.04, which is not yet tested, and refuses systems other than that and Debian 12 and 13 before the first change.
  - monitoring - a receiver without ``severities`` gets all alerts. A receiver of mail needs only ``to`` if the observer has a relay.
bugfixes:
  - restore - without a gateway, clients cannot commit before the restored member has reached its target.
  - backup - a host takes a full backup also after a host in a time zone further east.
  - monitoring - the PostgreSQL exporter logs in with a password that has a space, and no longer writes it to its log.
  - backup - takes a full backup if the newest one has failed a verification on the same host.
  - status - advises the playbook ``verify`` with the repository and the level that are due.
  - status - passes again if a repository host is replaced, or a store is added, after a rotation of the key.
  - gateway - a new member no longer restarts HAProxy, which closed all sessions.
  - monitoring - mail reaches a relay without TLS, on the loopback address or with ``require_tls`` set to false.
  - monitoring - the role asks the PostgreSQL exporter for its collectors. Versions 0.12 to 0.15 do not know some that the role named.
  - gateway - PgBouncer 1.21 to 1.23 keep the statements that drivers prepare.
  - verification, health - a timer whose job is running no longer fails ``site`` or the health check with "no next run".
  - status, rejoin - a standby that has just replayed a WAL switch is no longer reported as ahead of its primary.
  - adoption_undo - stops the timers of backups and restore tests.
