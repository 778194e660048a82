---
galaxy_info:
  role_name: gateway
  author: FraiseQL contributors
  description: The address for applications, with PgBouncer in front of HAProxy
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: gateway
  - role: fraiseql.resilience.tls
