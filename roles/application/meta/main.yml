---
galaxy_info:
  role_name: application
  author: FraiseQL contributors
  description: The service that uses the database
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: application
