---
bugfixes:
  - site - it repairs an observer that cannot read the cluster's state. Before, the run went on with one host only, and said that no role had work.
  - cluster_info - an error shows its cause and the next command, instead of ``Task failed``.
  - site - it takes ``REPLICATION`` from the login roles of the probe and the application, because gateways refuse such a role.
  - site - its result names the hosts that ``--limit`` has left out. If a host is missing, it never says that no role had work.
