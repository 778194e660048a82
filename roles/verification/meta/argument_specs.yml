---
argument_specs:
  main:
    short_description: Restore tests of backups on a schedule
    description:
      - On the repository host, timers verify backups, like the module M(fraiseql.resilience.backup_verify).
      - >-
        On members, a timer takes the manifest that restored backups are compared with, like the module
        M(fraiseql.resilience.content_manifest).
    author: FraiseQL contributors
    version_added: 1.0.0
    options:
      verification_schedules:
        description:
          - When backups are verified.
          - Entries of a repository that the cluster does not have are ignored.
        type: list
        elements: dict
        default:
          - {level: quick, repo: 1, calendar: hourly}
          - {level: standard, repo: 1, calendar: "*-*-* 03:30:00 UTC"}
          - {level: full, repo: 1, calendar: "Sun *-*-* 05:00:00 UTC"}
          - {level: standard, repo: 2, calendar: "Sat *-*-* 05:00:00 UTC"}
          - {level: standard, repo: 3, calendar: "Mon *-*-* 05:00:00 UTC"}
          - {level: standard, repo: 4, calendar: "Wed *-*-* 05:00:00 UTC"}
        options:
          level:
            description: Level of the verification. docs/how-to/verification.md explains the levels.
            type: str
            required: true
            choices: [quick, standard, full]
          repo:
            description: Number of the repository.
            type: int
            required: true
          calendar:
            description: Time, as systemd's OnCalendar. Without C(UTC) at its end, it is the time zone of the host.
            type: str
            required: true
      verification_manifest_calendar:
        description:
          - When members take a manifest of their content, as systemd's OnCalendar.
          - Choose a time before the verifications.
        type: str
        default: "*-*-* 02:30:00 UTC"
      verification_random_delay_seconds:
        description: Random delay in seconds, at most.
        type: int
        default: 300
      verification_directory:
        description: >-
          Directory on the repository host for temporary restores. It needs room for the database and some WAL.
        type: path
        default: /var/lib/fraiseql-resilience/scratch
      verification_timeout_seconds:
        description: Seconds after which a verification is cancelled.
        type: int
        default: 43200
      verification_hashed_bytes:
        description:
          - >-
            Bytes of tables in each database whose content is compared, smallest tables first. Larger tables are only
            counted.
          - 0 compares all tables.
        type: int
        default: 0
      verification_hold_seconds:
        description: Seconds that replay on a standby may be paused while it is read, if query conflicts occur.
        type: int
        default: 0
      verification_stagger_seconds:
        description:
          - Seconds after which a synchronous standby takes the manifest if no other standby has.
          - The primary takes it after twice this time.
        type: int
        default: 600
      verification_fresh_seconds:
        description: Seconds for which a manifest counts as new, so that no other member takes one.
        type: int
        default: 14400
      verification_nice:
        description: Niceness of the verification, 0 to 19.
        type: int
        default: 10
