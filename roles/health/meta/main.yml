---
galaxy_info:
  role_name: health
  author: FraiseQL contributors
  description: An agent that reports the health of a host over HTTP
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: health
