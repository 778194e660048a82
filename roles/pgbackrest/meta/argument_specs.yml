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
      pgbackrest_repositories:
        description:
          - The stores for backups and WAL. A cluster has up to four repositories, and its repository host is one of them.
          - The repository host is repository 1. The stores get the next numbers, in this order.
        type: list
        elements: dict
        default: []
        options:
          type:
            description: Kind of the store. V(posix) is a directory that all members have mounted.
            type: str
            choices: [s3, azure, gcs, sftp, posix]
            required: true
          path:
            description: Directory in the store. In a bucket or container, V(/pgbackrest) by default.
            type: str
          endpoint:
            description: Host name of the store, as in its certificate.
            type: str
          port:
            description: TCP port of the store. By default 443, and 22 for V(sftp).
            type: int
          ca_file:
            description: Authority of the store's certificate, a file on the managed hosts. By default the system's authorities.
            type: str
          bucket:
            description: Bucket, for V(s3) and V(gcs).
            type: str
          region:
            description: Region of the bucket, for V(s3). By default V(us-east-1).
            type: str
          uri_style:
            description: Whether requests have the bucket in the path or in the host name. By default V(path) for V(s3).
            type: str
            choices: [path, host]
          account:
            description: Storage account, for V(azure).
            type: str
          container:
            description: Container, for V(azure).
            type: str
          key:
            description: Access key, for V(s3).
            type: str
            no_log: true
          secret:
            description: Secret of that key. For V(azure), the shared key or the SAS token.
            type: str
            no_log: true
          key_type:
            description: As in pgBackRest. V(auto) uses the host's own role instead of a key.
            type: str
          key_file:
            description: A file on the managed hosts. For V(gcs), the service account's key. For V(sftp), the private SSH key.
            type: str
          user:
            description: User that logs in, for V(sftp).
            type: str
          known_hosts:
            description: File on the managed hosts with the server's key, for V(sftp). By default that of the user postgres.
            type: str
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
