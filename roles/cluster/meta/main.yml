---
galaxy_info:
  role_name: cluster
  author: FraiseQL contributors
  description: Variables that several roles share
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
