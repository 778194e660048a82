---
argument_specs:
  main:
    short_description: A failover within seconds, after a proven fence
    description:
      - Fences a primary whose host is gone, and releases its leader lock, so that Patroni does not wait until the lock expires.
    author: FraiseQL contributors
    version_added: 1.0.0
    options:
      fast_failover_port:
        description: TCP port on which members, gateways and observers tell each other which members are silent.
        type: int
        default: 8012
      fast_failover_agent_seconds:
        description: Seconds that each action of a fence agent may take.
        type: int
        default: 30
