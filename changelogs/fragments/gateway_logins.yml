---
minor_changes:
  - >-
    gateway - after ``GRANT resilience_clients``, an application role can log in through the gateway, without a run of ``site``. With
    Debian 12, this needs the next run of ``site``.
  - postgresql_accounts - the option ``gateway`` decides who can log in through a gateway, and how PgBouncer gets their secrets.
security_fixes:
  - >-
    gateway - no application password is stored on the gateway. PgBouncer reads SCRAM secrets from PostgreSQL with a role that can do
    nothing else. Superusers and replication roles cannot log in through the gateway.
