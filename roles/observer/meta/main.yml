---
galaxy_info:
  role_name: observer
  author: FraiseQL contributors
  description: A host that watches the cluster as a client does
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
  - role: fraiseql.resilience.tls
