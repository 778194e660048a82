---
argument_specs:
  main:
    short_description: A host that watches the cluster as a client does
    description:
      - Installs the probe, a service that commits rows through the gateway and records the outcome of each.
      - Installs the logins with which modules read the state of every member from this host.
      - M(fraiseql.resilience.recovery_probe) starts the probe for an operation. It does not run by itself.
    author: FraiseQL contributors
    version_added: 0.1.0
    options:
      observer_gateway_sslmode:
        description: >-
          TLS between the probe and the gateway (libpq's C(sslmode)). V(verify-full) also verifies the gateway's name.
        type: str
        choices: [disable, require, verify-ca, verify-full]
        default: verify-full
      observer_ssh_port:
        description: >-
          TCP port of SSH at a member's C(resilience_address), to distinguish a lost host from a stopped PostgreSQL.
          V(0) means its C(ansible_port). V(22) is tried in any case.
        type: int
        default: 0
      observer_prepare:
        description: Whether the role creates the probe's tables. This needs a primary.
        type: bool
        default: true
      observer_prepare_timeout:
        description: Seconds that the role waits until the gateway reaches a primary.
        type: int
        default: 30
