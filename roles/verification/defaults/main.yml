---
# When the repository host verifies backups: level (quick, standard or full), repository, and systemd's OnCalendar. Entries of a repository
# that the cluster does not have are ignored.
verification_schedules:
  - {level: quick, repo: 1, calendar: hourly}
  - {level: standard, repo: 1, calendar: "*-*-* 03:30:00 UTC"}
  - {level: full, repo: 1, calendar: "Sun *-*-* 05:00:00 UTC"}
  - {level: standard, repo: 2, calendar: "Sat *-*-* 05:00:00 UTC"}
  - {level: standard, repo: 3, calendar: "Mon *-*-* 05:00:00 UTC"}
  - {level: standard, repo: 4, calendar: "Wed *-*-* 05:00:00 UTC"}
# When members take a manifest of their content, as systemd's OnCalendar. Choose a time before the verifications.
verification_manifest_calendar: "*-*-* 02:30:00 UTC"
# Random delay in seconds, at most.
verification_random_delay_seconds: 300
# Directory on the repository host for temporary restores. It needs room for the database and some WAL.
verification_directory: /var/lib/fraiseql-resilience/scratch
# Seconds after which a verification is cancelled.
verification_timeout_seconds: 43200
# Bytes of tables in each database whose content is compared, smallest tables first. Larger tables are only counted. 0 compares all
# tables.
verification_hashed_bytes: 0
# Seconds that replay on a standby may be paused while it is read, if query conflicts occur.
verification_hold_seconds: 0
# Seconds after which a synchronous standby takes the manifest if no other standby has. The primary takes it after twice this time.
verification_stagger_seconds: 600
# Seconds for which a manifest counts as new, so that no other member takes one.
verification_fresh_seconds: 14400
# Niceness of the verification, 0 to 19.
verification_nice: 10
