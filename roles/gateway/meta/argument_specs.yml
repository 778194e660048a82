---
argument_specs:
  main:
    short_description: The address for applications, with PgBouncer in front of HAProxy
    description:
      - >-
        Installs PgBouncer in front of HAProxy. PgBouncer pools clients and can hold them. HAProxy finds a new
        primary within a second.
      - HAProxy closes sessions on a member that is no longer primary.
    author: FraiseQL contributors
    version_added: 0.1.0
    options:
      gateway_port:
        description: TCP port for applications (PgBouncer, transaction pooling).
        type: int
        default: 6432
      gateway_listen_address:
        description: Address that PgBouncer listens on. V(*) means all addresses.
        type: str
        default: '*'
      gateway_client_tls:
        description: >-
          TLS between applications and the gateway. V(require) refuses unencrypted connections, V(prefer) accepts
          them.
        type: str
        choices:
          - require
          - prefer
        default: require
      gateway_users:
        description:
          - Roles that may log in through the gateway. C(site) grants them C(resilience_clients). The probe's role is always admitted.
          - An application role needs no entry here if it already is a member of C(resilience_clients).
          - So a role keeps its access if you remove its entry. To end the access, revoke C(resilience_clients) from it.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: The role's name in PostgreSQL.
            type: str
            required: true
          password:
            description:
              - The role's password in PostgreSQL. Needed only with O(gateway_users[].password_generation).
            type: str
            no_log: true
          password_generation:
            description:
              - Number of the present password. Increase it by one whenever you change the password, and run the playbook
                C(rotate_passwords).
              - >-
                From V(2) on, the playbook C(site) creates the login role with this password. Filter
                P(fraiseql.resilience.login_role#filter) returns its name. It acts as O(gateway_users[].name).
            type: int
            default: 1
      gateway_readonly_databases:
        description: Databases that clients can also read from a standby, with the name C(<database>_readonly).
        type: list
        elements: str
        default: []
      gateway_session_databases:
        description:
          - Databases whose clients keep one server connection for their whole session, as LISTEN, SET and temporary tables need.
          - Each session counts against O(gateway_pool_size). A switchover, and a reload of HAProxy, end it between two transactions.
        type: list
        elements: str
        default: []
      gateway_virtual_address:
        description: IPv4 address that keepalived gives to one working gateway. All gateways must be in its network. Empty for none.
        type: str
        default: ""
      gateway_max_client_connections:
        description: Maximum number of client connections of PgBouncer.
        type: int
        default: 1000
      gateway_pool_size:
        description: Server connections for each database and role.
        type: int
        default: 20
      gateway_ignore_startup_parameters:
        description: Startup parameters of clients that PgBouncer ignores instead of refusing them.
        type: list
        elements: str
        default:
          - extra_float_digits
      gateway_query_wait_seconds:
        description: >-
          Seconds that a client may wait for a server connection. It must be longer than a switchover holds clients.
        type: int
        default: 30
      gateway_server_login_retry_seconds:
        description: Seconds between two attempts to reach a server after a failed one.
        type: float
        default: 0.1
      gateway_primary_port:
        description: Local TCP port on which HAProxy routes to the primary.
        type: int
        default: 5000
      gateway_readonly_port:
        description: Local TCP port on which HAProxy routes to the standbys.
        type: int
        default: 5001
      gateway_application_port:
        description: >-
          TCP port on which HAProxy routes HTTP requests to the ready hosts of the application, at gateway_listen_address. 0 for none.
        type: int
        default: 0
      gateway_metrics_port:
        description: TCP port of HAProxy's metrics, if resilience_monitoring is true.
        type: int
        default: 8404
      gateway_haproxy_address:
        description: Address of HAProxy's ports for PgBouncer on the same host.
        type: str
        default: 127.0.0.1
      gateway_health_port:
        description: TCP port of the members' health agents.
        type: int
        default: "{{ __resilience_health_port }}"
      gateway_check_interval_ms:
        description: Milliseconds between two health checks of a member.
        type: int
        default: 150
      gateway_check_timeout_ms:
        description: Milliseconds after which an unanswered health check counts as failed.
        type: int
        default: 500
      gateway_replica_max_lag_bytes:
        description: Bytes of WAL that a standby may lag behind and still get readers.
        type: int
        default: 16777216
      gateway_haproxy_max_connections:
        description: Maximum number of connections of HAProxy. Each one needs two file descriptors.
        type: int
        default: 2000
      gateway_require_primary:
        description: Whether the role fails if the gateway does not reach a primary.
        type: bool
        default: true
