---
short_description: &purpose Delete the repositories of an earlier encryption key when they are no longer needed.
description: |
  The playbook refuses this until the backups with the current key cover resilience_objectives.retention_days. Afterwards, remove the
  passphrase from resilience_cipher_passphrases_old and run the playbook site. The passphrase may stay in escrow.
argument_specs:
  retire_repository_key:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.retire_repository_key -e resilience_cluster=orders -e resilience_retire_generation=1 --check
      … -e resilience_confirm=orders
    includes: [begin]
    binds: ["resilience_cipher_*", resilience_key_escrow]
    options:
      resilience_retire_generation:
        description: Number of the earlier key whose repositories are deleted.
        type: int
        required: true
        context: {question: Generation of the key to delete}
