---
bugfixes:
  - evidence - the check ``acknowledged_safely`` said that a synchronous standby had confirmed every commit, even if the primary had none.
    It now says only what the probe can see.
