---
# Member on which a new cluster is created. Empty means the first of the members' group.
postgresql_bootstrap_member: ""
# Whether a new cluster may be created if no member has data. The playbook restore sets it to false.
postgresql_begin_allowed: true
# Addresses that PostgreSQL listens on.
postgresql_listen_addresses: "*"
# Additional networks (CIDR) from which every role may log in and replicate, with TLS and a password. Hosts of the cluster need no
# entry. pg_hba.conf admits each of them by its resilience_address.
postgresql_peer_networks: []
# Maximum number of connections. Use the same value on all members. It takes effect after a restart: standbys first to raise it, the
# primary first to lower it.
postgresql_max_connections: 200
# PostgreSQL's shared_buffers.
postgresql_shared_buffers: 128MB
# PostgreSQL's wal_level.
postgresql_wal_level: replica
# Maximum number of WAL senders and of slots. Use the same value on all members.
postgresql_max_wal_senders: 16
# WAL in MB that is kept for standbys without a slot.
postgresql_wal_keep_size_mb: 256
# Maximum amount of WAL in MB that a slot may retain, so that a lost standby does not fill the disk.
postgresql_max_slot_wal_keep_size_mb: 4096
# Seconds after which a segment is archived even if it is not full. This limits the loss if only the archive is left.
postgresql_archive_timeout_seconds: 60
# Seconds that archiving a segment may take. Together with the timeout, it must not exceed rpo_seconds.
postgresql_archive_push_seconds: 60
# Another archive_command that also gets each segment, after pgBackRest. Use it while backups of another program are still needed.
postgresql_archive_also: ""
# Seconds without a message after which a replication connection is closed.
postgresql_wal_timeout_seconds: 5
# Seconds that replay waits for queries on a standby before it cancels them. A higher value makes a failover slower.
postgresql_standby_delay_seconds: 30
# Additional settings for postgresql.conf, by name. Settings that recovery depends on are refused, and the error names the variable to
# use instead.
postgresql_settings: {}
# Locale of a new cluster. Members and repository hosts need it. C.UTF-8 exists on every Debian host.
postgresql_locale: C.UTF-8
# Lines for pg_hba.conf. They follow the lines for the collection's own roles, and precede the general lines for applications.
postgresql_hba_entries: []
# PostgreSQL roles of applications. site creates each role with its database, and lets it log in through the gateway.
postgresql_application_roles: []
# Whether standbys may restart, one after the other, if settings need it. Readers on them are disconnected. The playbook site does not
# restart the primary. The playbooks configure and switchover restart it as a standby, without a failed transaction.
postgresql_restart_allowed: false
# Whether the primary may restart, too, with postgresql_restart_allowed. Clients cannot write for some seconds, and open transactions
# fail. Lowering a setting such as postgresql_max_connections needs this.
postgresql_restart_primary_allowed: false
# Seconds until a standby must stream again after a restart.
postgresql_follow_timeout_seconds: 300
# Seconds until a member must answer after its start.
postgresql_start_timeout_seconds: 60
