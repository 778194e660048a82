---
argument_specs:
  main:
    short_description: An agent that reports the health of a host over HTTP
    description:
      - Runs a small service on members, gateways, observers and hosts of the application. Load balancers, Prometheus and people can ask it.
      - It answers with the last results and their age, so it answers at once even if PostgreSQL hangs.
    author: FraiseQL contributors
    version_added: 0.1.0
    options:
      health_port:
        description: TCP port of the agent. Load balancers and pg_receivewal ask it.
        type: int
        default: 8008
      health_listen_address:
        description: Address that the agent listens on. Empty means all IPv4 and IPv6 addresses.
        type: str
        default: ""
      health_poll_seconds:
        description:
          - Seconds between two checks of PostgreSQL.
          - A member with a problem is checked four times as often for 30 s.
        type: float
        default: 0.1
      health_stale_after:
        description: Seconds after which a result is too old. The member then counts neither as primary nor as ready.
        type: float
        default: 1.0
      health_user:
        description:
          - Operating system user of the agent.
          - It can log in as the PostgreSQL roles C(resilience_health) and C(resilience_reader) by peer authentication.
        type: str
        default: postgres
      health_tls_port:
        description:
          - Additional TCP port of the agent with TLS, or 0 for none.
          - The port without TLS remains, because load balancers and pg_receivewal read only a status there.
        type: int
        default: 0
      health_details_networks:
        description: Networks (CIDR) that may read details and metrics. Others get only a status.
        type: list
        elements: str
        default: [127.0.0.0/8, "::1/128"]
      health_token:
        description: >-
          Token (C(Authorization: Bearer)) that gives access to details and metrics from any address. Empty for none.
        type: str
        default: ""
        no_log: true
      health_heartbeat:
        description:
          - >-
            Whether observers commit a row through the gateway each second and record the result. See
            C(docs/how-to/reports.md).
          - An idle cluster then archives a segment every C(postgresql_archive_timeout_seconds).
        type: bool
        default: true
      health_baselines:
        description: >-
          Whether agents record how long C(latency) and C(heartbeat) take, for the playbook C(baseline). See
          C(docs/reference/health.md).
        type: bool
        default: true
      health_checks:
        description:
          - Checks by name, in addition to the host's default checks.
          - >-
            An option replaces the default one, and V(null) removes a check. All kinds and options are in
            C(docs/reference/health.md).
        type: dict
        default: {}
      health_descriptor:
        description: File that describes this member. Role postgresql writes it.
        type: path
        default: /etc/fraiseql-resilience/member.json
      health_fenced_marker:
        description: >-
          File that marks this member as fenced. The agent then reports it neither as primary nor as replica nor as
          ready.
        type: path
        default: /var/lib/fraiseql-resilience/fenced
