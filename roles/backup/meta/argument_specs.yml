---
argument_specs:
  main:
    short_description: Take backups on a schedule, check each one, and keep a catalogue
    description:
      - >-
        On the repository host, systemd timers take backups into each repository. pgBackRest finds the current
        primary.
      - >-
        After each backup, a program checks it and adds a line to the catalogue. Every repository has a copy
        of the catalogue.
      - Requires role M(fraiseql.resilience.pgbackrest) on the host, with its entry point C(stanza).
    author: FraiseQL contributors
    version_added: 1.1.0
    options:
      backup_schedule:
        description: >-
          When backups are taken: repository, type and systemd's C(OnCalendar), in UTC. Entries of a repository that
          the cluster does not have are ignored.
        type: list
        elements: dict
        options:
          repo:
            description: Number of the repository.
            type: int
            required: true
          type:
            description: Type of the backup.
            type: str
            choices: [full, diff, incr]
            required: true
          calendar:
            description: Time, as systemd's OnCalendar. It must end with UTC.
            type: str
            required: true
        default:
          - {repo: 1, type: full, calendar: "*-*-* 01:30:00 UTC"}
          - {repo: 1, type: incr, calendar: "*-*-* *:05:00 UTC"}
          - {repo: 2, type: full, calendar: "Sun *-*-* 03:30:00 UTC"}
          - {repo: 3, type: full, calendar: "Tue *-*-* 03:30:00 UTC"}
          - {repo: 4, type: full, calendar: "Thu *-*-* 03:30:00 UTC"}
      backup_random_delay:
        description: Random delay of each backup in seconds, at most.
        type: int
        default: 300
      backup_wait:
        description: Seconds that a backup waits while another one runs. After that, its verdict is unknown.
        type: int
        default: 1800
      backup_timeout:
        description: Seconds after which a backup is cancelled.
        type: int
        default: "{{ resilience_host.settings.pgbackrest_backup_timeout }}"
      backup_from_standby:
        description: Whether backups are copied from a healthy standby, to spare the primary.
        type: bool
        default: true
      backup_size_low:
        description: Smallest plausible database size, as a factor of the median of earlier backups of the same type.
        type: float
        default: 0.5
      backup_size_high:
        description: Largest plausible database size, as the same factor.
        type: float
        default: 3.0
      backup_user:
        description: Operating system user that runs pgBackRest.
        type: str
        default: "{{ resilience_host.settings.pgbackrest_user }}"
      backup_metrics_directory:
        description: Directory from which Prometheus' node exporter reads metrics.
        type: path
        default: /var/lib/prometheus/node-exporter
