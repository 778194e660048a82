---
# TLS between the probe and the gateway (libpq's sslmode). verify-full also verifies the gateway's name.
observer_gateway_sslmode: verify-full
# TCP port of SSH at a member's resilience_address, to distinguish a lost host from a stopped PostgreSQL. 0 means its ansible_port. 22
# is tried in any case.
observer_ssh_port: 0
# Whether the role creates the probe's tables. This needs a primary.
observer_prepare: true
# Seconds that the role waits until the gateway reaches a primary.
observer_prepare_timeout: 30
