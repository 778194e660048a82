---
short_description: &purpose Install new certificates, and a new certificate authority if there is one.
description: |
  First all hosts trust both authorities. Then each host gets its new certificate, one after the other. Then the old authority is removed.
  Services reload their certificates without disconnecting clients.

  The playbook refuses a certificate that expires sooner than the current one or within resilience_certificate_min_days (30), that names
  another host, that does not match its key, or that the given authority did not sign. If a run was killed, run it again.
argument_specs:
  rotate_certificates:
    short_description: *purpose
    examples: |
      resilience_tls_ca, resilience_tls_cert, resilience_tls_key: the new files on the control node

      ansible-playbook -i inventory.yml fraiseql.resilience.rotate_certificates -e resilience_cluster=orders --check          # days left, and the plan
      … -e resilience_confirm=orders                                                                   # the rotation
    includes: [begin]
    binds: [resilience_tls_ca]
    options:
      resilience_certificate_min_days:
        description: Days for which each new certificate must be valid.
        type: float
        default: 30
        context: {setting: true}
