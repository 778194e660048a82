---
major_changes:
  - restored_copy, playbook restore_copy - new. They run a read-only copy of the cluster as it was at an earlier time, for some hours.
minor_changes:
  - playbook restore_table - ``resilience_restore_before`` finds a DROP, TRUNCATE, UPDATE or DELETE in the WAL.
  - playbook restore_table - restores all tables of a schema or a database, and large objects. The swap supports partitions and inheritance.
  - runbook data_loss - first asks whether only single tables are damaged, and restores them while clients work.
