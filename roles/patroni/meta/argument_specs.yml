---
argument_specs:
  main:
    short_description: Patroni, which fails over by itself
    description:
      - Lets Patroni take over running members without a restart, and build members without data.
      - >-
        From then on, only Patroni starts, stops and promotes members. The role does not change which member
        is primary.
    author: FraiseQL contributors
    version_added: 1.0.0
    options:
      patroni_listen_address:
        description: >-
          Address of Patroni's REST API, IPv6 in brackets. V(0.0.0.0) means all IPv4 addresses, V([::]) all addresses.
        type: str
        default: "{{ '[::]' if ':' in resilience_address else '0.0.0.0' }}"
      patroni_rest_port:
        description: TCP port of Patroni's REST API.
        type: int
        default: 8009
      patroni_region:
        description: >-
          Region in which Patroni fails over and commits are confirmed. Empty means the first member's region.
        type: str
        default: ""
      patroni_across_regions:
        description: >-
          Whether each commit waits for a standby in another region, so that Patroni survives the loss of a region by itself, and loses
          nothing.
        type: bool
        default: false
      patroni_ttl_seconds:
        description: Seconds after which the leader lock of a silent primary expires. Patroni's minimum is 20.
        type: int
        default: 20
      patroni_loop_wait_seconds:
        description: Seconds between two runs of Patroni's main loop.
        type: int
        default: 5
      patroni_retry_timeout_seconds:
        description: Seconds for which Patroni retries etcd and PostgreSQL before it demotes the primary.
        type: int
        default: 5
      patroni_maximum_lag_bytes:
        description: Bytes of WAL that a standby may lag behind and still be promoted, if replication is asynchronous.
        type: int
        default: 1048576
      patroni_streaming_timeout_seconds:
        description: Seconds until a member must be primary or stream, including the restore of its data.
        type: int
        default: 300
