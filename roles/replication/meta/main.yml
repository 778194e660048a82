---
galaxy_info:
  role_name: replication
  author: FraiseQL contributors
  description: Standbys that are built from the repository and follow the primary
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
