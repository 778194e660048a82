---
galaxy_info:
  role_name: pgbackrest
  author: FraiseQL contributors
  description: Backups and WAL in two encrypted repositories, and pg_receivewal as a synchronous standby
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: pgbackrest
