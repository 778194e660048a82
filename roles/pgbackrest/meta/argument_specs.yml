---
argument_specs:
  main:
    short_description: Backups and WAL in two encrypted repositories, and pg_receivewal as a synchronous standby
    description:
      - >-
        On the repository host: repository 1 with a pgBackRest TLS server and, if enabled, C(pg_receivewal) as
        a synchronous standby.
      - >-
        On each member: WAL archiving to both repositories.
      - >-
        The entry point C(stanza) runs on the repository host after a primary has started. It creates the
        stanza and the first full backup in each repository.
    author: FraiseQL contributors
    version_added: 1.0.0
    options:
      pgbackrest_user:
        description: Operating system user that runs pgBackRest and owns repository 1.
        type: str
        default: postgres
      pgbackrest_repo1_path:
        description: Directory of repository 1 on the repository host.
        type: path
        default: /var/lib/pgbackrest
      pgbackrest_repo1_encrypted:
        description: >-
          Whether repository 1 is encrypted. Set it to false only to adopt a repository without encryption. It applies to the first
          generation of the key.
        type: bool
        default: true
      pgbackrest_serving_generation:
        description:
          - Generation of the key of repositories 1 and 2.
          - Only the playbook C(rotate_repository_key) sets it.
        type: int
        default: "{{ resilience_cipher_generation }}"
      pgbackrest_switch_allowed:
        description:
          - Whether this host may switch to another generation of the key.
          - Only the playbook C(rotate_repository_key) sets it.
        type: bool
        default: false
      pgbackrest_s3_endpoint:
        description: >-
          Host name of the object store for repository 2, as in its certificate. Empty means that there is no
          repository 2.
        type: str
        default: ""
      pgbackrest_s3_port:
        description: TCP port of the object store.
        type: int
        default: 443
      pgbackrest_s3_bucket:
        description: Bucket of repository 2.
        type: str
        default: ""
      pgbackrest_s3_region:
        description: Region of the bucket.
        type: str
        default: us-east-1
      pgbackrest_s3_uri_style:
        description: Whether requests contain the bucket in the path or in the host name.
        type: str
        choices: [path, host]
        default: path
      pgbackrest_s3_ca_file:
        description: >-
          Authority of the object store's certificate, a file on the managed host. Empty means the system's
          authorities.
        type: str
        default: "{{ resilience_host.tls.ca }}"
      pgbackrest_repo2_path:
        description: Directory of repository 2 within the bucket.
        type: str
        default: /pgbackrest
      pgbackrest_s3_key:
        description: Access key of repository 2. Required with pgbackrest_s3_endpoint.
        type: str
        no_log: true
      pgbackrest_s3_key_secret:
        description: Secret of that key. Required with pgbackrest_s3_endpoint.
        type: str
        no_log: true
      pgbackrest_listen_address:
        description: Addresses that the pgBackRest TLS server listens on.
        type: str
        default: "*"
      pgbackrest_port:
        description: TCP port of the pgBackRest TLS server.
        type: int
        default: 8432
      pgbackrest_process_max:
        description: Parallel processes for backups, restores and archiving on each host.
        type: int
        default: 2
      pgbackrest_compress_level:
        description: Level of zstd compression, 1 to 19.
        type: int
        default: 3
      pgbackrest_io_timeout:
        description: Seconds after which a blocked read or write is cancelled.
        type: int
        default: 10
      pgbackrest_archive_timeout:
        description: Seconds that a backup or a check waits for its WAL to be archived.
        type: int
        default: 60
      pgbackrest_spool_path:
        description: Directory for the status of asynchronous archiving. Its content may be lost.
        type: path
        default: /var/spool/pgbackrest
      pgbackrest_log_path:
        description: Directory of the log files.
        type: path
        default: /var/log/pgbackrest
      pgbackrest_postgresql_socket_path:
        description: Directory of PostgreSQL's socket on the members.
        type: path
        default: /var/run/postgresql
      pgbackrest_receiver_enabled:
        description: >-
          Whether the repository host also receives WAL as a synchronous standby. Then no acknowledged commit is lost
          with the primary.
        type: bool
        default: false
      pgbackrest_receiver_name:
        description: Name of pg_receivewal in synchronous_standby_names.
        type: str
        default: "{{ inventory_hostname }}-receiver"
      pgbackrest_receiver_directory:
        description: Directory of the received WAL.
        type: path
        default: "/var/lib/fraiseql-resilience/received-wal/{{ resilience_stanza }}"
      pgbackrest_receiver_keep_mb:
        description: >-
          Minimum amount of received WAL to keep, in MB. Older segments are removed once repository 1 has them.
        type: int
        default: 1024
      pgbackrest_receiver_limit_mb:
        description: >-
          Maximum amount of received WAL, in MB. Beyond it, the oldest segments are removed even if no repository has
          them, to protect the disk.
        type: int
        default: 16384
      pgbackrest_backup_timeout:
        description: Seconds after which a backup is cancelled.
        type: int
        default: 86400
