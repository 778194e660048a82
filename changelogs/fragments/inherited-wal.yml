---
bugfixes:
  - >-
    failover, rejoin - the new primary archives the segments that the old primary had not archived. They were a gap in the archive,
    which the alert ``ArchiveHasGaps`` did not count.
