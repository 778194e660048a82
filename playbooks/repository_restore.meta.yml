---
short_description: &purpose >-
  Restore the objects of the S3 bucket from their earlier versions, after an attacker has overwritten or deleted them.
description: |
  First revoke the stolen key at the object store, or the attacker can continue. Needs the key of the bucket's owner:
  resilience_s3_owner_key and resilience_s3_owner_secret. Only the control node uses it. The plan names the time of the first damage. The
  playbook deletes no version of any object, so you can run it again with a better time. It does not change the cluster itself.
argument_specs:
  repository_restore:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.repository_restore -e resilience_cluster=orders --check            # the plan
      ansible-playbook -i inventory.yml fraiseql.resilience.repository_restore -e resilience_cluster=orders -e resilience_confirm=orders \
        -e '{"resilience_repository_before": "2026-11-26 09:41:07+00"}'
    includes: [begin]
    options:
      resilience_repository_before:
        description: A time before the first damage, such as 2026-11-26 09:41:07+00. `--check` names the time of the first damage.
        type: str
        context: {question: Time before the first damage}
      resilience_repository_hide_newer:
        description: Whether to hide objects that are newer than this time. Use it if the attacker has added files.
        type: bool
        default: false
      resilience_repository_reader:
        description: Host that reads the restored repository with pgBackRest. By default the repository host.
        type: str
        context: {setting: true}
      resilience_s3_address:
        description: Address of the object store for the control node. By default its `endpoint` in `pgbackrest_repositories`.
        type: str
        context: {setting: true}
      resilience_s3_ca_file:
        description: >-
          Authority of the store's certificate, on the control node. By default the system's authorities.
        type: path
        context: {setting: true, bound: false}
      resilience_s3_owner_key:
        description: Access key of the bucket's owner. Only the control node uses it.
        type: str
        no_log: true
        context: {setting: true, bound: false}
      resilience_s3_owner_secret:
        description: Secret key of the bucket's owner.
        type: str
        no_log: true
        context: {setting: true, bound: false}
      resilience_repository_backup_age_days:
        description: Days that the newest backup in the object store may be old.
        type: float
        default: 8
        context: {setting: true}
