---
bugfixes:
  - site - with ``--tags``, it runs the chosen tasks even if their roles have no work. Before, it failed, and so did ``make drill`` after ``make site``.
  - units - systemd reads its files again before a reload starts a unit that was stopped.
minor_changes:
  - site - a first setup looks for no history of timeline 1.
