---
galaxy_info:
  role_name: fast_failover
  author: FraiseQL contributors
  description: A failover within seconds, after a proven fence
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: fast_failover
