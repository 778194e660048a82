---
bugfixes:
  - postgresql - a start fails if the postmaster dies during it. Before, systemd could wait without end, and so did each later start.
    Run the playbook site on existing clusters.
