---
bugfixes:
  - monitoring, patroni - a secret with the tag ``!vault`` is decrypted. Alertmanager and Patroni got its encrypted text.
  - configure - it leaves certificates to ``site`` and ``rotate_certificates``, because its undo does not cover them.
  - site - a run with tags no longer drops a restart that an earlier run has left undone.
