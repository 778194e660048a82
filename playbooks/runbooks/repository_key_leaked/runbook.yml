---
schema: fraiseql.resilience/runbook/1
id: repository_key_leaked
title: The repositories' passphrase may have leaked
owner: Database on call
reviewed: 2026-11-26
review_days: 180
applies_to:
  postgresql: [15, 17]
  engines: [manual]
  topology: Repositories encrypted by pgBackRest, with disk space for a second full backup and for WAL under both keys.
severity:
  level: sev2
  rule: sev1 if the person who knows it can also reach a repository; otherwise sev2. The service is up.
detection:
  alerts: []
  queries: []
  components: []
  # A leaked passphrase leaves no trace on these hosts.
  signs: []
preconditions:
  - Escrow is set up (resilience_key_escrow), or the passphrases are stored safely elsewhere.
  - Every member answers. A member with the old configuration would archive WAL to the wrong place after a promotion.
objectives: {rto_seconds: 86400, rpo_seconds: 0}
phases:
  response:
    seconds: 1800
    communication: Inform the security team, and say who leads.
  investigation:
    seconds: 7200
    communication: Say which repositories could have been read.
  mitigation:
    seconds: 3600
    communication: Say when the new passphrase is in escrow.
  recovery:
    seconds: 64800
    communication: Say when the rotation begins and ends; it takes as long as a full backup of each repository.
  aftercare:
    seconds: 7200
    communication: Say when the backups under the leaked passphrase can be deleted.
parameters:
  CLUSTER: The cluster's name in the inventory.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  GENERATION: The generation of the leaked key (resilience_cipher_generation).
  PRIMARY: The member that is primary.
steps:
  - id: look
    type: check
    title: Which backups need which key, and does escrow have each key?
    phase: response
    seconds: 300
    evidence: [each key's id with the backups that need it]
    task: {playbook: keys, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: repositories
        run: |
          sudo -u postgres pgbackrest --stanza=$STANZA info
          sudo cat /etc/fraiseql-resilience/repository.json
    next: {success: reach, failure: reach, unknown: reach}
  - id: reach
    type: decision
    title: Can the person who knows it reach a repository?
    text: The passphrase is useless without the repository's files.
    phase: investigation
    seconds: 3600
    branches:
      - {when: "no", next: new_key}
      - {when: "yes, the object store's key leaked too", next: store}
    next: {unknown: store}
  - id: store
    type: manual
    title: Replace the object store's key
    text: >-
      Ask the object store's owner to revoke the key and to create a new one. Store it in the vault
      (key and secret in pgbackrest_repositories). Data that were already read stay exposed.
    phase: mitigation
    seconds: 1800
    destructive: none
    next: {success: new_store_key, failure: escalated, unknown: escalated}
  - id: new_store_key
    type: action
    title: Install the object store's new key on the hosts
    text: >-
      By hand, write it to repo2-s3-key and repo2-s3-key-secret in /etc/pgbackrest.conf on the repository host and on every member. The commands then
      check that each of them can use it.
    phase: mitigation
    seconds: 1200
    destructive: none
    task: {playbook: site, variables: {resilience_cluster: $CLUSTER, resilience_site_trial: "false"}}
    command:
      - {host: repositories, run: "sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 info | grep 'status: ok'"}
      - {host: members, run: "sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 info | grep 'status: ok'"}
    next: {success: new_key, failure: escalated, unknown: escalated}
  - id: new_key
    type: manual
    title: Create a new passphrase, and store it in escrow under its key id
    text: >-
      Create it with openssl rand -base64 48. Set resilience_cipher_passphrase to it, increase
      resilience_cipher_generation by one, and add the old passphrase to resilience_cipher_passphrases_old under its
      number. The playbook site refuses to run until the rotation has ended.
    phase: mitigation
    seconds: 600
    destructive: none
    next: {success: plan, failure: escalated, unknown: escalated}
  - id: plan
    type: check
    title: What would the rotation change?
    phase: investigation
    seconds: 300
    task: {playbook: rotate_repository_key, check: true, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: repositories, run: df --human-readable /var/lib/pgbackrest}
    next: {success: agree, failure: escalated, unknown: escalated}
  - id: agree
    type: decision
    title: Is there enough disk space, and does every member answer?
    phase: investigation
    seconds: 1800
    branches:
      - {when: "yes", next: rotate}
      - {when: "no", next: escalated}
    next: {unknown: escalated}
  - id: rotate
    type: action
    title: Rotate to repositories with the new key
    text: >-
      WAL goes to both meanwhile. If the run is interrupted, run it again. By hand, first edit /etc/pgbackrest.conf on the repository host and on every
      member. Copy each line that begins with repo1- as repo3-, and each one with repo2- as repo4-. Add /key- and the new generation to the paths of
      both, and set repo3-cipher-type, repo3-cipher-pass and repo4-cipher-pass for the new passphrase. Later, do this step with Ansible, too: it makes
      the new repositories 1 and 2.
    phase: recovery
    seconds: 64800
    destructive: reversible
    approvals: 1
    rollback: Backups under the old key stay and can still be restored. To change the key again, rotate again.
    task: {playbook: rotate_repository_key, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: repositories, run: "timeout 60 sh -c 'until sudo -u postgres pgbackrest --stanza=$STANZA stanza-create; do sleep 1; done'"}
      - {host: $PRIMARY, run: sudo -u postgres pgbackrest --stanza=$STANZA check}
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=3 --type=full backup}
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=4 --type=full backup}
    next: {success: retired, failure: escalated, unknown: escalated}
  - id: retired
    type: decision
    title: Does the new key's recovery window reach the objective?
    text: The objective is resilience_objectives.retention_days. Repeat this step on the day that retire_repository_key names.
    phase: aftercare
    seconds: 600
    branches:
      - {when: "not yet", next: known}
      - {when: "yes", next: retire}
    next: {unknown: known}
  - id: retire
    type: action
    title: Delete the backups under the leaked passphrase
    phase: aftercare
    seconds: 3600
    destructive: data_loss
    approvals: 2
    irreversible: Times before the new key's recovery window can no longer be restored.
    task:
      playbook: retire_repository_key
      variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER, resilience_retire_generation: $GENERATION}
    no_command: >-
      If you delete these backups too early, every time before the new key's recovery window is lost for good. No command brings them back.
      With Ansible, that window is checked first. Without Ansible, keep them: the runbook also ends well without this step.
    next: {success: known, failure: known, unknown: known}
  - id: known
    type: check
    title: Does escrow have each key that a backup needs?
    phase: aftercare
    seconds: 300
    task: {playbook: keys, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: repositories
        run: |
          sudo -u postgres pgbackrest --stanza=$STANZA info
          sudo cat /etc/fraiseql-resilience/repository.json
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: done, type: end, title: New backups are encrypted with a secret key, verdict: passed}
  - {id: escalated, type: end, title: Escalate to the next contact; do not delete any passphrase, verdict: failed}
verification: [known]
# There is no drill, because a leaked key is not a fault on a host. tests/acceptance/test_rotation.py tests the rotation of the lab's key.
# No test covers a new key at the object store, or the deletion of backups with the leaked key.
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Security team, for: finds out who knew the passphrase, after_seconds: 0}
  - {role: Owner of the object store, for: revokes the object store's key, after_seconds: 1800}
  - {role: Head of operations, for: must agree to the deletion as the second person, after_seconds: 3600}
questions:
  - Where was the passphrase stored, and who could read it?
  - Which backups could have been copied while the passphrase was known?
references:
  - docs/how-to/rotation.md#a-new-key-for-the-repositories
  - docs/how-to/rotation.md#keys-and-escrow
  - docs/how-to/repositories.md#two-keys
  - docs/how-to/approvals.md
