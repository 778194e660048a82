---
# Name or address at which other hosts reach this one. It is the common name of the host's certificate, and one of its alternative
# names.
resilience_address: "{{ inventory_hostname }}"
# Inventory group of the hosts that run PostgreSQL.
resilience_members_group: members
# Inventory group of the repository host. Without one, members write to pgbackrest_repositories.
resilience_repositories_group: repositories
# Inventory group of the hosts that applications connect to.
resilience_gateways_group: gateways
# Inventory group of the hosts that run the application.
resilience_applications_group: applications
# Inventory group of the hosts that watch the cluster as a client does. Without any, the members do that.
resilience_observers_group: observers
# Inventory group of the etcd hosts. Only the engine patroni needs them. A cluster of three members alone needs no such group.
resilience_etcd_group: etcd
# What promotes a standby when the primary is lost. manual: a person runs the playbook failover. patroni: Patroni does it.
resilience_ha_engine: manual
# Whether an observer fences a primary whose host is gone, so that Patroni need not wait for its leader lock. It needs resilience_fence_agent.
resilience_fast_failover: false
# Which standbys must confirm a commit. async: none. sync: another member or pg_receivewal in the primary's region.
# sync_strict: all of them.
resilience_protection: sync
# Name of the pgBackRest stanza.
resilience_stanza: "{{ resilience_cluster }}"
# PostgreSQL role that standbys and pg_receivewal log in as.
resilience_replication_user: resilience_replicator
# PostgreSQL role that reads the cluster's state.
resilience_monitor_user: resilience_monitor
# PostgreSQL role of the probe. It owns the probe's database.
resilience_probe_user: resilience_probe
# Database of the probe.
resilience_probe_database: resilience
# Number of the present passwords. Increase it by one whenever you change them, and run the playbook rotate_passwords.
resilience_password_generation: 1
# Number of the key in resilience_cipher_passphrase. Only the playbook rotate_repository_key changes the key of a host.
resilience_cipher_generation: 1
# Passphrases of earlier keys by their number, for example {1: ...}, while backups need them. Keep them in Ansible Vault.
resilience_cipher_passphrases_old: {}
# Objectives that each recovery is compared with: longest outage and longest period of lost writes in seconds, availability in
# percent of a window in days, and how many days back a restore must reach. An objective that is left out keeps its default.
resilience_objectives:
  rto_seconds: 3600
  rpo_seconds: 300
  availability_percent: 99.95
  availability_window_days: 365
  retention_days: 30
# Changes to the levels of severity, for example {sev1: {response_seconds: 600}}. docs/how-to/alerting.md shows all values.
resilience_severities: {}
# Whether secrets are hidden in Ansible's output. Set it to false only to debug a lab.
resilience_secure_logging: true
# Major version of PostgreSQL. The default is the version in the host's system, or 0 if that is unknown.
resilience_postgresql_version: "{{ {'12': 15, '13': 17, '24': 16}.get(ansible_facts['distribution_major_version'] | default(''), 0) }}"
# Whether missing packages come from postgresql.org, which has every major version. Not yet tested.
resilience_postgresql_org_packages: false

# Name of the Debian cluster, as in pg_lsclusters.
resilience_postgresql_cluster_name: main
# Data directory of PostgreSQL.
resilience_postgresql_data_directory: "/var/lib/postgresql/{{ resilience_postgresql_version }}/{{ resilience_postgresql_cluster_name }}"
# Name of a running cluster that the playbook site may adopt. Without this, it refuses a cluster that it did not create.
resilience_adopt: ""
# Configuration file of your own Patroni in an adopted cluster. This Patroni keeps its etcd, its REST API and its logins.
resilience_patroni_config: ""
# systemd unit of Patroni. Only an adopted cluster can have another one.
resilience_patroni_unit: patroni.service
# Whether the REST API of an adopted Patroni uses TLS. The authority in resilience_tls_ca must have signed its certificate.
resilience_patroni_tls: false
# TCP port of PostgreSQL.
resilience_postgresql_port: 5432
# Data directories of other PostgreSQL clusters that stay on a member. Without this, a host with a PostgreSQL cluster is refused.
resilience_neighbours: []
