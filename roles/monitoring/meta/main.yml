---
galaxy_info:
  role_name: monitoring
  author: FraiseQL contributors
  description: Prometheus, Alertmanager and exporters, with tested alerts
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: fraiseql.resilience.cluster
    vars:
      __resilience_part: monitoring
