---
# Operating system user that runs pgBackRest and owns repository 1.
pgbackrest_user: postgres
# Directory of repository 1 on the repository host.
pgbackrest_repo1_path: /var/lib/pgbackrest
# Whether repository 1 is encrypted. Set it to false only to adopt a repository without encryption.
pgbackrest_repo1_encrypted: true
# Generation of the key of repositories 1 and 2. Only the playbook rotate_repository_key sets it.
pgbackrest_serving_generation: "{{ resilience_cipher_generation }}"
# Whether this host may switch to another generation of the key. Only the playbook rotate_repository_key sets it.
pgbackrest_switch_allowed: false
# The stores for backups and WAL, beside the repository host or without one: s3, azure, gcs, sftp, or posix for a mounted directory. For
# example [{type: s3, endpoint: s3.example.org, bucket: backups, key: ..., secret: ...}]. docs/how-to/repositories.md lists all fields.
pgbackrest_repositories: []
# Addresses that the pgBackRest TLS server listens on.
pgbackrest_listen_address: "*"
# TCP port of the pgBackRest TLS server.
pgbackrest_port: 8432
# Parallel processes for backups, restores and archiving on each host.
pgbackrest_process_max: 2
# Level of zstd compression, 1 to 19.
pgbackrest_compress_level: 3
# Seconds after which a blocked read or write is cancelled.
pgbackrest_io_timeout: 10
# Seconds that a backup or a check waits for its WAL to be archived.
pgbackrest_archive_timeout: 60
# Directory for the status of asynchronous archiving. Its content may be lost.
pgbackrest_spool_path: /var/spool/pgbackrest
# Directory of the log files.
pgbackrest_log_path: /var/log/pgbackrest
# Directory of PostgreSQL's socket on the members.
pgbackrest_postgresql_socket_path: /var/run/postgresql
# Whether the repository host also receives WAL as a synchronous standby. Then no acknowledged commit is lost with the primary.
pgbackrest_receiver_enabled: false
# Name of pg_receivewal in synchronous_standby_names.
pgbackrest_receiver_name: "{{ inventory_hostname }}-receiver"
# Directory of the received WAL.
pgbackrest_receiver_directory: "/var/lib/fraiseql-resilience/received-wal/{{ resilience_stanza }}"
# Minimum amount of received WAL to keep, in MB. Older segments are removed once repository 1 has them.
pgbackrest_receiver_keep_mb: 1024
# Maximum amount of received WAL, in MB. Beyond it, the oldest segments are removed even if no repository has them, to protect the disk.
pgbackrest_receiver_limit_mb: 16384
# Seconds after which a backup is cancelled.
pgbackrest_backup_timeout: 86400
