---
short_description: &purpose Check whether the S3 bucket would survive an attacker with the cluster's key, and whether it is complete.
description: |
  Nothing is changed.

  Needs the key of the bucket's owner: resilience_s3_owner_key and resilience_s3_owner_secret. Only the control node uses it. A check that
  cannot run is unknown, and the playbook fails unless the verdict is passed.
argument_specs:
  repository_audit:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.repository_audit -e resilience_cluster=orders
    includes: [known_cluster]
    options:
      resilience_s3_address:
        description: Address of the object store for the control node. By default its `endpoint` in `pgbackrest_repositories`.
        type: str
        context: {setting: true}
      resilience_s3_ca_file:
        description: >-
          Authority of the store's certificate, on the control node. By default the system's authorities.
        type: path
        context: {setting: true}
      resilience_s3_owner_key:
        description: Access key of the bucket's owner. Only the control node uses it.
        type: str
        no_log: true
        context: {setting: true}
      resilience_s3_owner_secret:
        description: Secret key of the bucket's owner.
        type: str
        no_log: true
        context: {setting: true}
      resilience_repository_backup_age_days:
        description: Days that the newest backup in the object store may be old.
        type: float
        default: 8
        context: {setting: true}
