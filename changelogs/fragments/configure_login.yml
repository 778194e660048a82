---
minor_changes:
  - configure, site - with ``resilience_client_login``, a change is undone unless the application's own role can still log in and write.
