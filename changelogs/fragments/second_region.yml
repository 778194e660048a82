---
minor_changes:
  - >-
    s3_repository_info, playbook repository_audit - new. They check versioning, object lock, encryption, public access, lifecycle rules,
    what the cluster's key can destroy, and the age and completeness of the repository in an object store.
  - >-
    s3_repository_restore, playbook repository_restore - new. They recover a deleted or overwritten repository from its object versions.
    They delete no version, and continue after a killed run.
  - drill - new scenarios ``backup_corrupt``, ``repository_lost`` and ``ransomware``.
  - >-
    readiness - with a second repository, expect drills of ``backup_corrupt``, ``repository_lost``, ``cross_region_restore`` and
    ``ransomware``.
  - >-
    lab - the object store keeps every version for 30 days, and the cluster's key cannot destroy any. For an older lab, run ``lab_down``
    first.
  - >-
    site - copy the history files of earlier timelines to a rebuilt repository (``pgbackrest_repository`` with ``refill``). Before,
    they were missing after the loss of a repository host.
