---
short_description: &purpose Restore tables to an earlier time, next to the current tables.
description: |
  The cluster continues to serve, and clients notice nothing.

  Without --check, the repository host restores a temporary copy of the cluster, and the table appears as invoices_restored. The output
  compares both tables, and has the SQL that merges or swaps them. Nothing is destroyed, so nothing is confirmed. Several tables of one
  database are separated by commas; shop.public.* is a schema, and shop.*.* a database. If the time is not known, -e
  resilience_restore_before=drop (or truncate, update, delete) finds the mistake in the WAL.
argument_specs:
  restore_table:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.restore_table -e resilience_cluster=orders -e resilience_table=shop.public.invoices \
        -e 'resilience_restore_time="2026-12-18 16:18:57+00"' --check                             # check whether it can be restored
    includes: [known_cluster]
    options:
      resilience_table:
        description: Tables of one database, such as shop.public.invoices, with commas between them. shop.public.* is a schema.
        type: list
        elements: str
        required: true
        context: {question: Tables}
      resilience_restore_time:
        description: The time of the restored tables, with its offset from UTC, such as 2026-12-18 16:18:57+00.
        type: str
        context: {question: Time}
      resilience_restore_before:
        description: "Instead of a time, the mistake to find in the WAL: drop, truncate, update or delete."
        type: str
        context: {question: Mistake to find}
      resilience_restore_since:
        description: The time at which the search for the mistake begins. By default one hour ago.
        type: str
        context: {question: Search since}
      resilience_restore_timeline:
        description: Number of the timeline to follow. Needed only if the target means different data on several timelines.
        type: int
      resilience_restore_repo:
        description: Number of the repository to read. By default the playbook chooses.
        type: int
      resilience_table_existed:
        description: Whether an older table had the same name at that time.
        type: bool
        default: false
      resilience_table_owner:
        description: Role that owns the restored tables. By default the owner of the original.
        type: str
      resilience_table_references:
        description: Whether to add the foreign keys to other tables now, and not with the swap.
        type: bool
        default: false
      resilience_verify_host:
        description: Host for the temporary copy. By default the repository host, else a standby, else the primary.
        type: str
        context: {setting: true}
      resilience_verify_directory:
        description: Directory for the temporary copy. It must contain no other files.
        type: path
        default: /var/lib/fraiseql-resilience/scratch
        context: {setting: true}
