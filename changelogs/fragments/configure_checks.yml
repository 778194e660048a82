---
minor_changes:
  - configure - with ``--check``, name the settings of ``ALTER SYSTEM`` and of other files in ``conf.d`` that are not in the inventory.
    The scheduled comparison raises an alert for them.
bugfixes:
  - configure - the scheduled comparison raises ``ConfigurationDrifts`` for a host that it cannot reach.
  - configure - if a host fails while the others confirm a change, the evidence names the hosts that keep the change.
  - configure - check the application again before the next host changes. A service that ended just after its reload counted as ready.
  - >-
    application - refuse feature flags with variants of different types, with ``NaN``, or with a shared rule that chooses a missing variant.
    The error about an unknown key names its flag.
