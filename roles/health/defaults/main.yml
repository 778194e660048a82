---
# TCP port of the agent. Load balancers and pg_receivewal ask it.
health_port: 8008
# Address that the agent listens on. Empty means all IPv4 and IPv6 addresses.
health_listen_address: ""
# Seconds between two checks of PostgreSQL. A member with a problem is checked four times as often for 30 s.
health_poll_seconds: 0.1
# Seconds after which a result is too old. The member then counts neither as primary nor as ready.
health_stale_after: 1.0
# Operating system user of the agent. By peer authentication, it can log in as the PostgreSQL roles resilience_health and
# resilience_reader.
health_user: postgres
# Additional TCP port of the agent with TLS, or 0 for none.
health_tls_port: 0
# Networks (CIDR) that may read details and metrics. Others get only a status.
health_details_networks: [127.0.0.0/8, "::1/128"]
# Token (Authorization: Bearer) that gives access to details and metrics from any address. Empty for none.
health_token: ""
# Whether observers commit a row through the gateway each second and record the result. See docs/how-to/reports.md. An idle cluster then
# archives a segment every postgresql_archive_timeout_seconds.
health_heartbeat: true
# Whether agents record how long latency and heartbeat take, for the playbook baseline. See docs/reference/health.md.
health_baselines: true
# Checks by name, in addition to the host's default checks. An option replaces the default one, and null removes a check. All kinds and
# options are in docs/reference/health.md.
health_checks: {}
# File that describes this member. Role postgresql writes it.
health_descriptor: /etc/fraiseql-resilience/member.json
# File that marks this member as fenced. The agent then reports it neither as primary nor as replica nor as ready.
health_fenced_marker: /var/lib/fraiseql-resilience/fenced
