---
short_description: &purpose Start to encrypt the repositories with a new key.
description: |
  Backups with the earlier key stay restorable until the playbook retire_repository_key deletes them.

  pgBackRest cannot change the key of a repository, so the new key gets new repositories. For a while, WAL goes to the old and the new
  ones. When the new ones have full backups and all WAL since, they become repositories 1 and 2. If a run was killed, run it again.
argument_specs:
  rotate_repository_key:
    short_description: *purpose
    examples: |
      resilience_cipher_passphrase: <the new one>        resilience_cipher_generation: 2
      resilience_cipher_passphrases_old: {1: <the one before>}

      ansible-playbook -i inventory.yml fraiseql.resilience.rotate_repository_key -e resilience_cluster=orders --check         # the plan
      … -e resilience_confirm=orders                                                                  # the rotation
    includes: [begin]
    binds: ["resilience_cipher_*", resilience_key_escrow]
    options: {}
