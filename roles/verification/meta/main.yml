---
galaxy_info:
  role_name: verification
  author: FraiseQL contributors
  description: Restore tests of backups on a schedule
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: verification
