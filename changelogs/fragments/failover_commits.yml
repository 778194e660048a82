---
minor_changes:
  - >-
    playbooks failover, restore - if no synchronous standby is left, the new primary commits without one (new module ``commit_wait``),
    unless the protection is ``sync_strict``. The plan and ``status`` say so beforehand, and ``rejoin`` and ``site`` undo it.
bugfixes:
  - >-
    playbook failover - refuses while a member only refuses the observer's login, or while standbys still hear from the primary. It no
    longer waits for members or a pg_receivewal that cannot come.
  - playbook failover - needs ``resilience_accept_loss`` if the WAL of a synchronous standby cannot be read.
  - cluster_info - reports blocked commits also if some, but too few, synchronous standbys are connected.
  - gateway - a member keeps its sessions if only its health agent is silent.
  - gateway - ``SET default_transaction_read_only`` of one client no longer reaches other clients (PgBouncer 1.20 and newer).
  - postgresql - refuses settings that hide or destroy damaged data, and warns about ``autovacuum = off`` and a large ``work_mem``.
  - playbooks status, detect, failover - say how to replace a lost observer. ``detect`` advises no runbook that it has not recognised.
