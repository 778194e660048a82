---
minor_changes:
  - The programs on hosts use psycopg 3 (``python3-psycopg``) instead of psycopg2. Run ``site`` before ``configure`` to install it.
