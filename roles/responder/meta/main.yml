---
galaxy_info:
  role_name: responder
  author: FraiseQL contributors
  description: The first response to alerts, before a person responds
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
