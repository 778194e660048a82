---
# When backups are taken: repository, type (full, diff or incr) and systemd's OnCalendar, in UTC. Entries of a repository that the cluster
# does not have are ignored.
backup_schedule:
  - {repo: 1, type: full, calendar: "*-*-* 01:30:00 UTC"}
  - {repo: 1, type: incr, calendar: "*-*-* *:05:00 UTC"}
  - {repo: 2, type: full, calendar: "Sun *-*-* 03:30:00 UTC"}
  - {repo: 3, type: full, calendar: "Tue *-*-* 03:30:00 UTC"}
  - {repo: 4, type: full, calendar: "Thu *-*-* 03:30:00 UTC"}
# Random delay of each backup in seconds, at most.
backup_random_delay: 300
# Seconds that a backup waits while another one runs. After that, its verdict is unknown.
backup_wait: 1800
# Seconds after which a backup is cancelled.
backup_timeout: "{{ resilience_host.settings.pgbackrest_backup_timeout }}"
# Whether backups are copied from a healthy standby, to spare the primary.
backup_from_standby: true
# Smallest plausible database size, as a factor of the median of earlier backups of the same type.
backup_size_low: 0.5
# Largest plausible database size, as the same factor.
backup_size_high: 3.0
# Operating system user that runs pgBackRest.
backup_user: "{{ resilience_host.settings.pgbackrest_user }}"
# Directory from which Prometheus' node exporter reads metrics.
backup_metrics_directory: /var/lib/prometheus/node-exporter
