---
minor_changes:
  - serving_info - new module. It names the libraries, locales and text search files that a member lacks, and unlogged tables.
  - switchover - ``resilience_switchover_pause_seconds`` sets how long open transactions may take to end.
bugfixes:
  - >-
    switchover - refuses before the hold if the candidate does not replay or lacks a library, or if a repository does not answer. A
    switchover that stalls ends blocking readers and replication clients, or returns to the old primary.
  - switchover - works while another standby or pg_receivewal is away.
  - failover - ends readers that block the promotion, and prefers a member that has the libraries of its extensions.
  - switchover, failover, configure - the plan and the evidence name unlogged tables, which lose their rows.
  - status - shows WAL that waits for replay, and standbys that could not serve as primary.
