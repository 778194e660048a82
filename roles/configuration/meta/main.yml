---
galaxy_info:
  role_name: configuration
  author: FraiseQL contributors
  description: Configuration changes that undo themselves unless confirmed
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
