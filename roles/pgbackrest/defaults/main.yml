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
# Host name of the object store for repository 2, as in its certificate. Empty means that there is no repository 2.
pgbackrest_s3_endpoint: ""
# TCP port of the object store.
pgbackrest_s3_port: 443
# Bucket of repository 2.
pgbackrest_s3_bucket: ""
# Region of the bucket.
pgbackrest_s3_region: us-east-1
# Whether requests contain the bucket in the path or in the host name.
pgbackrest_s3_uri_style: path
# Authority of the object store's certificate, a file on the managed host. Empty means the system's authorities.
pgbackrest_s3_ca_file: "{{ resilience_host.tls.ca }}"
# Directory of repository 2 within the bucket.
pgbackrest_repo2_path: /pgbackrest
# Access key of repository 2. Required with pgbackrest_s3_endpoint.
# pgbackrest_s3_key: ...
# Secret of that key. Required with pgbackrest_s3_endpoint.
# pgbackrest_s3_key_secret: ...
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
