---
minor_changes:
  - >-
    docs - the pages are in the folders ``how-to``, ``explanation`` and ``reference``, and pages about one subject are merged. The addresses
    of ``docs/alerts.md`` and ``docs/runbooks`` stay. The sample evidence is in ``records/drills`` of the repository.
