---
# TCP port for applications (PgBouncer, transaction pooling).
gateway_port: 6432
# Address that PgBouncer listens on. * means all addresses.
gateway_listen_address: "*"
# TLS between applications and the gateway. require refuses unencrypted connections, prefer accepts them.
gateway_client_tls: require
# Roles that may log in through the gateway. site grants them resilience_clients. The probe's role is always admitted. An application
# role needs no entry here if it already is a member of resilience_clients.
gateway_users: []
# Databases that clients can also read from a standby, with the name <database>_readonly.
gateway_readonly_databases: []

# Databases whose clients keep one server connection for their whole session, as LISTEN, SET and temporary tables need.
gateway_session_databases: []

# IPv4 address that keepalived gives to one working gateway. All gateways must be in its network. Empty for none.
gateway_virtual_address: ""
# Maximum number of client connections of PgBouncer.
gateway_max_client_connections: 1000
# Server connections for each database and role.
gateway_pool_size: 20
# Startup parameters of clients that PgBouncer ignores instead of refusing them.
gateway_ignore_startup_parameters: [extra_float_digits]
# Seconds that a client may wait for a server connection. It must be longer than a switchover holds clients.
gateway_query_wait_seconds: 30
# Seconds between two attempts to reach a server after a failed one.
gateway_server_login_retry_seconds: 0.1
# Local TCP port on which HAProxy routes to the primary.
gateway_primary_port: 5000
# Local TCP port on which HAProxy routes to the standbys.
gateway_readonly_port: 5001
# TCP port on which HAProxy routes HTTP requests to the ready hosts of the application, at gateway_listen_address. 0 for none.
gateway_application_port: 0
# TCP port of HAProxy's metrics, if resilience_monitoring is true.
gateway_metrics_port: 8404
# Address of HAProxy's ports for PgBouncer on the same host.
gateway_haproxy_address: 127.0.0.1
# TCP port of the members' health agents.
gateway_health_port: "{{ __resilience_health_port }}"
# Milliseconds between two health checks of a member.
gateway_check_interval_ms: 150
# Milliseconds after which an unanswered health check counts as failed.
gateway_check_timeout_ms: 500
# Bytes of WAL that a standby may lag behind and still get readers.
gateway_replica_max_lag_bytes: 16777216
# Maximum number of connections of HAProxy. Each one needs two file descriptors.
gateway_haproxy_max_connections: 2000
# Whether the role fails if the gateway does not reach a primary.
gateway_require_primary: true
