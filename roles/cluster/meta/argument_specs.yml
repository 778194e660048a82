---
argument_specs:
  main:
    short_description: Variables that several roles share
    description:
      - Holds the variables that several roles share, and refuses values that contradict each other.
      - >-
        Every role depends on it. Before the first change, it surveys the host, and refuses to replace what
        this collection did not create.
    author: FraiseQL contributors
    version_added: 0.1.0
    options:
      resilience_cluster:
        description: Name of the cluster, which is also the inventory group of all its hosts.
        type: str
        required: true
      resilience_region:
        description: Region of the host. Everything in a region may fail at the same time.
        type: str
        required: true
      resilience_address:
        description:
          - Name or address at which other hosts reach this one. It is the common name of the host's certificate.
          - >-
            Repeat it in the certificate's alternative names. An IP address must be there as C(IP) for PostgreSQL and
            as C(DNS) for pgBackRest.
        type: str
        default: "{{ inventory_hostname }}"
      resilience_members_group:
        description: Inventory group of the hosts that run PostgreSQL.
        type: str
        default: members
      resilience_repositories_group:
        description: Inventory group of the repository host. Without one, members write to C(pgbackrest_repositories).
        type: str
        default: repositories
      resilience_gateways_group:
        description: Inventory group of the hosts that applications connect to.
        type: str
        default: gateways
      resilience_applications_group:
        description: Inventory group of the hosts that run the application.
        type: str
        default: applications
      resilience_observers_group:
        description: Inventory group of the hosts that watch the cluster as a client does. Without any, the members do that.
        type: str
        default: observers
      resilience_etcd_group:
        description: Inventory group of the etcd hosts. Only the engine V(patroni) needs them. A cluster of three members alone needs no such group.
        type: str
        default: etcd
      resilience_ha_engine:
        description:
          - What promotes a standby when the primary is lost.
          - V(manual) means that a person runs the playbook failover. V(patroni) means that Patroni does it, with etcd.
        type: str
        choices: [manual, patroni]
        default: manual
      resilience_fast_failover:
        description: >-
          Whether an observer fences a primary whose host is gone, so that Patroni need not wait for its leader lock. It needs
          C(resilience_fence_agent).
        type: bool
        default: false
      resilience_protection:
        description:
          - Which standbys must confirm a commit.
          - >-
            V(async) means none, V(sync) another member or pg_receivewal in the primary's region,
            V(sync_strict) all other members and pg_receivewal there.
          - If the region has neither another member nor pg_receivewal, commits do not wait.
        type: str
        choices: [async, sync, sync_strict]
        default: sync
      resilience_stanza:
        description: Name of the pgBackRest stanza.
        type: str
        default: "{{ resilience_cluster }}"
      resilience_tls_ca:
        description: Certificate authority that signed the hosts' certificates, a file on the control node.
        type: path
      resilience_tls_ca_key:
        description:
          - Private key of that authority, as text. Only the control node uses it.
          - With it, a host without O(resilience_tls_cert) makes its own key, and gets a certificate that the playbook site renews.
        type: str
        no_log: true
      resilience_tls_cert:
        description: Certificate of the host from your own authority, a file on the control node.
        type: path
      resilience_tls_key:
        description: Private key of the host, a file on the control node.
        type: path
      resilience_replication_user:
        description: PostgreSQL role that standbys and pg_receivewal log in as.
        type: str
        default: resilience_replicator
      resilience_replication_password:
        description: Its password. Required on members and on the repository host.
        type: str
        no_log: true
      resilience_monitor_user:
        description: PostgreSQL role that reads the cluster's state.
        type: str
        default: resilience_monitor
      resilience_monitor_password:
        description: Password of O(resilience_monitor_user). Required on members, repository host, gateway and observer.
        type: str
        no_log: true
      resilience_lookup_password:
        description:
          - >-
            Password of the PostgreSQL role C(resilience_lookup), which PgBouncer uses to look up the SCRAM secrets of
            applications.
          - By default, it is derived from O(resilience_replication_password) with a one-way hash.
        type: str
        no_log: true
      resilience_probe_user:
        description: PostgreSQL role of the probe. It owns the probe's database.
        type: str
        default: resilience_probe
      resilience_probe_password:
        description: Its password. Required on members, gateway and observer.
        type: str
        no_log: true
      resilience_password_generation:
        description:
          - >-
            Number of the present replication, monitoring and probe passwords. Increase it by one whenever you change them, and run the
            playbook C(rotate_passwords).
          - >-
            It decides which role the collection's programs use to log in, so that the earlier passwords work until no program uses them.
            With V(1), the role is for example C(resilience_probe), with V(2) C(resilience_probe_b), with V(3)
            C(resilience_probe_a), with V(4) C(resilience_probe_b) again.
        type: int
        default: 1
      resilience_etcd_password:
        description:
          - Password of etcd's user root, without blanks and colons. The password with which Patroni logs in to etcd is made from it.
          - Required on members and etcd hosts if O(resilience_ha_engine=patroni).
        type: str
        no_log: true
      resilience_probe_database:
        description: Database of the probe.
        type: str
        default: resilience
      resilience_cipher_passphrase:
        description: Passphrase that encrypts both repositories. Required on members and on the repository host.
        type: str
        no_log: true
      resilience_cipher_generation:
        description:
          - Number of the key in C(resilience_cipher_passphrase). Increase it by one for each rotation.
          - Only the playbook C(rotate_repository_key) changes the key of a host.
        type: int
        default: 1
      resilience_cipher_passphrases_old:
        description: Passphrases of earlier keys by their number, while backups need them.
        type: dict
        no_log: true
        default: {}
      resilience_objectives:
        description:
          - Objectives that each recovery is compared with.
          - C(rto_seconds) is the longest allowed outage, C(rpo_seconds) the longest allowed period of lost writes.
          - C(availability_percent) applies to C(availability_window_days) days.
          - C(retention_days) is how far back a restore must reach.
          - An objective that is left out keeps its default.
        type: dict
        default:
          rto_seconds: 3600
          rpo_seconds: 300
          availability_percent: 99.95
          availability_window_days: 365
          retention_days: 30
      resilience_severities:
        description:
          - >-
            Changes to the levels of severity V(sev1), V(sev2) and V(sev3), for example C({sev1: {response_seconds: 600}}).
          - C(response_seconds) is the time until Alertmanager notifies the next receiver of an alert that is not acknowledged.
          - C(escalation) names the people who are notified, in this order. C(update_seconds) is the time between two updates.
          - C(approvers) names who approves an operation, and C(informed) who gets the updates.
        type: dict
        default: {}
      resilience_monitoring:
        description: >-
          Whether the playbook site sets up Prometheus, Alertmanager and exporters. Without them, no one is paged. By default, it does
          if C(monitoring_receivers) is set.
        type: bool
      resilience_secure_logging:
        description: Whether secrets are hidden in Ansible's output. Set it to false only to debug a lab.
        type: bool
        default: true
      resilience_postgresql_version:
        description: Major version of PostgreSQL. The default is the version in the host's system, or 0 if that is unknown.
        type: int
        default: "{{ {'12': 15, '13': 17, '24': 16}.get(ansible_facts['distribution_major_version'] | default(''), 0) }}"
      resilience_postgresql_org_packages:
        description: Whether missing packages come from postgresql.org, which has every major version. Not yet tested.
        type: bool
        default: false
      resilience_postgresql_cluster_name:
        description: Name of the Debian cluster, as in C(pg_lsclusters).
        type: str
        default: main
      resilience_postgresql_port:
        description: TCP port of PostgreSQL.
        type: int
        default: 5432
      resilience_postgresql_data_directory:
        description: Data directory of PostgreSQL. This variable moves no data.
        type: str
        default: "/var/lib/postgresql/{{ resilience_postgresql_version }}/{{ resilience_postgresql_cluster_name }}"
      resilience_adopt:
        description: Name of a running cluster that the playbook site may adopt. Without this, it refuses a cluster that it did not create.
        type: str
        default: ""
      resilience_patroni_config:
        description: Configuration file of your own Patroni in an adopted cluster. This Patroni keeps its etcd, its REST API and its logins.
        type: str
        default: ""
      resilience_patroni_unit:
        description: systemd unit of Patroni. Only an adopted cluster can have another one.
        type: str
        default: patroni.service
      resilience_patroni_tls:
        description: Whether the REST API of an adopted Patroni uses TLS. The authority in resilience_tls_ca must have signed its certificate.
        type: bool
        default: false
      resilience_neighbours:
        description: >-
          Data directories of other PostgreSQL clusters that stay on a member beside this one. They need their own
          port. Without this, a host with a PostgreSQL cluster is refused.
        type: list
        elements: path
        default: []
