---
galaxy_info:
  role_name: patroni
  author: FraiseQL contributors
  description: Patroni, which fails over by itself
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: patroni
