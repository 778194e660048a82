---
galaxy_info:
  role_name: postgresql
  author: FraiseQL contributors
  description: A PostgreSQL member with checksums, TLS and archiving
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: postgresql
