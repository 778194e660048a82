---
galaxy_info:
  role_name: lab
  author: FraiseQL contributors
  description: Hosts in containers, to try the collection and its drills
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
