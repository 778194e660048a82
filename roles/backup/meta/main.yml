---
galaxy_info:
  role_name: backup
  author: FraiseQL contributors
  description: Take backups on a schedule, check each one, and keep a catalogue
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
