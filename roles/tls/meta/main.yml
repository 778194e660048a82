---
galaxy_info:
  role_name: tls
  author: FraiseQL contributors
  description: The certificate of a host and the authority that it trusts
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: tls
