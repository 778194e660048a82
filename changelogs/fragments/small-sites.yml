---
minor_changes:
  - site - accepts Ubuntu 24.04, which is not yet tested, and refuses systems other than that and Debian 12 and 13 before the first change.
  - monitoring - a receiver without ``severities`` gets all alerts. A receiver of mail needs only ``to`` if the observer has a relay.
bugfixes:
  - monitoring - mail reaches a relay without TLS, on the loopback address or with ``require_tls`` set to false.
  - monitoring - the role asks the PostgreSQL exporter for its collectors. Versions 0.12 to 0.15 do not know some that the role named.
  - gateway - PgBouncer 1.21 to 1.23 keep the statements that drivers prepare.
