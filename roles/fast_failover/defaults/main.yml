---
# TCP port on which members, gateways and observers tell each other which members are silent.
fast_failover_port: 8012
# Seconds that each action of a fence agent may take.
fast_failover_agent_seconds: 30
