---
# Address of Patroni's REST API, IPv6 in brackets. 0.0.0.0 means all IPv4 addresses, [::] all addresses.
patroni_listen_address: "{{ '[::]' if ':' in resilience_address else '0.0.0.0' }}"
# TCP port of Patroni's REST API.
patroni_rest_port: 8009
# Region in which Patroni fails over and commits are confirmed. Empty means the first member's region.
patroni_region: ""
# Whether each commit waits for a standby in another region, so that Patroni survives the loss of a region by itself, and loses nothing.
patroni_across_regions: false
# Seconds after which the leader lock of a silent primary expires. Patroni's minimum is 20.
patroni_ttl_seconds: 20
# Seconds between two runs of Patroni's main loop.
patroni_loop_wait_seconds: 5
# Seconds for which Patroni retries etcd and PostgreSQL before it demotes the primary.
patroni_retry_timeout_seconds: 5
# Bytes of WAL that a standby may lag behind and still be promoted, if replication is asynchronous.
patroni_maximum_lag_bytes: 1048576
# Seconds until a member must be primary or stream, including the restore of its data.
patroni_streaming_timeout_seconds: 300
