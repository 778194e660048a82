---
galaxy_info:
  role_name: etcd
  author: FraiseQL contributors
  description: etcd, which stores the leader for Patroni
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: etcd
