---
short_description: &purpose Change passwords while clients write.
description: |
  Two login roles take turns, so the earlier passwords work until no program uses them.

  The playbook site gives each program its new login. So it also applies all other changes of the inventory. If a run was killed, run it
  again.
argument_specs:
  rotate_passwords:
    short_description: *purpose
    examples: |
      resilience_password_generation: 2
      resilience_replication_password, resilience_monitor_password, resilience_probe_password: the new ones

      ansible-playbook -i inventory.yml fraiseql.resilience.rotate_passwords -e resilience_cluster=orders --check         # the plan
      … -e resilience_confirm=orders                                                               # the rotation
    includes: [begin, site]
    binds: [roles, resilience_key_escrow]
    options:
      resilience_password_wait_seconds:
        description: Seconds to wait until no client uses an earlier role.
        type: int
        default: 60
        context: {setting: true, bound: false}
