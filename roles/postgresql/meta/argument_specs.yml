---
argument_specs:
  main:
    short_description: A PostgreSQL member with checksums, TLS and archiving
    description:
      - Makes a host a member of the cluster, with Debian's packages.
      - Creates a new cluster only if no member has data. Never changes which member is primary.
    author: FraiseQL contributors
    version_added: 0.1.0
    options:
      postgresql_bootstrap_member:
        description: Member on which a new cluster is created. Empty means the first of the members' group.
        type: str
        default: ""
      postgresql_begin_allowed:
        description: Whether a new cluster may be created if no member has data. The playbook restore sets it to false.
        type: bool
        default: true
      postgresql_listen_addresses:
        description: Addresses that PostgreSQL listens on.
        type: str
        default: "*"
      postgresql_peer_networks:
        description:
          - Additional networks (CIDR) from which every role may log in and replicate, with TLS and a password.
          - >-
            Hosts of the cluster need no entry. pg_hba.conf admits each of them by its
            O(fraiseql.resilience.cluster#role:resilience_address).
          - To admit a single database or role, use O(postgresql_hba_entries).
        type: list
        elements: str
        default: []
      postgresql_max_connections:
        description:
          - Maximum number of connections. Use the same value on all members.
          - >-
            It takes effect after a restart: standbys first to raise it, the primary first to lower it.
        type: int
        default: 200
      postgresql_shared_buffers:
        description: PostgreSQL's C(shared_buffers).
        type: str
        default: 128MB
      postgresql_wal_level:
        description: PostgreSQL's C(wal_level).
        type: str
        choices: [replica, logical]
        default: replica
      postgresql_max_wal_senders:
        description: Maximum number of WAL senders and of slots. Use the same value on all members.
        type: int
        default: 16
      postgresql_wal_keep_size_mb:
        description: WAL in MB that is kept for standbys without a slot.
        type: int
        default: 256
      postgresql_max_slot_wal_keep_size_mb:
        description: Maximum amount of WAL in MB that a slot may retain, so that a lost standby does not fill the disk.
        type: int
        default: 4096
      postgresql_archive_timeout_seconds:
        description: >-
          Seconds after which a segment is archived even if it is not full. This limits the loss if only the archive
          is left.
        type: int
        default: 60
      postgresql_archive_push_seconds:
        description: >-
          Seconds that archiving a segment may take. Together with the timeout, it must not exceed C(rpo_seconds).
        type: int
        default: 60
      postgresql_wal_timeout_seconds:
        description: Seconds without a message after which a replication connection is closed.
        type: int
        default: 5
      postgresql_standby_delay_seconds:
        description: >-
          Seconds that replay waits for queries on a standby before it cancels them. A higher value makes a failover
          slower.
        type: int
        default: 30
      postgresql_settings:
        description: >-
          Additional settings for postgresql.conf, by name. Settings that recovery depends on are refused, and the
          error names the variable to use instead.
        type: dict
        default: {}
      postgresql_locale:
        description: >-
          Locale of a new cluster. Members and repository hosts need it. C(C.UTF-8) exists on every Debian host.
        type: str
        default: C.UTF-8
      postgresql_archive_also:
        description: >-
          Another archive_command that also gets each segment, after pgBackRest. Use it while backups of another program are still needed.
          It must work on every member: if it fails, WAL stays on the primary.
        type: str
        default: ""
      postgresql_hba_entries:
        description: >-
          Lines for pg_hba.conf. They follow the lines for the collection's own roles, and precede the general lines for applications.
        type: list
        elements: str
        default: []
      postgresql_application_roles:
        description: >-
          PostgreSQL roles of applications. C(site) creates each role with its database, and lets it log in through the
          gateway.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: The role's name in PostgreSQL.
            type: str
            required: true
          password:
            description: The role's password in PostgreSQL.
            type: str
            required: true
            no_log: true
          database:
            description: Database that the role owns.
            type: str
            required: true
      postgresql_restart_allowed:
        description:
          - Whether standbys may restart, one after the other, if settings need it. Readers on them are disconnected.
          - The playbook site does not restart the primary. The playbooks configure and switchover restart it as a standby,
            without a failed transaction.
        type: bool
        default: false
      postgresql_restart_primary_allowed:
        description:
          - >-
            Whether the primary may restart, too, with O(postgresql_restart_allowed). Clients cannot write for some
            seconds, and open transactions fail.
          - Lowering a setting such as O(postgresql_max_connections) needs this.
        type: bool
        default: false
      postgresql_follow_timeout_seconds:
        description: Seconds until a standby must stream again after a restart.
        type: int
        default: 300
      postgresql_start_timeout_seconds:
        description: Seconds until a member must answer after its start.
        type: int
        default: 60
