---
short_description: &purpose >-
  Verify the backup: restore it to a temporary place, up to an LSN at which a standby has listed its content, and compare both.
description: |
  In the cluster itself, this only writes two marker rows and switches the WAL segment.
argument_specs:
  verify:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.verify -e resilience_cluster=orders --check      # show what would be restored, and the free space
      ansible-playbook -i inventory.yml fraiseql.resilience.verify -e resilience_cluster=orders
      … -e resilience_verify_level=full -e resilience_verify_repo=2
    includes: [known_cluster]
    options:
      resilience_verify_level:
        description: How much to compare. `full` checks each repository, unless you name one.
        type: str
        choices: [quick, standard, full]
        default: standard
        context: {question: Level}
      resilience_verify_repo:
        description: Number of the repository. By default as the level says.
        type: int
        context: {question: Number of the repository}
      resilience_verify_keep:
        description: Whether to keep the files of a copy that did not pass.
        type: bool
        default: false
      resilience_verify_host:
        description: Host for the temporary copy. By default the repository host, else a standby, else the primary.
        type: str
        context: {setting: true}
      resilience_verify_directory:
        description: Directory for the temporary copy. It must contain no other files.
        type: path
        default: /var/lib/fraiseql-resilience/scratch
        context: {setting: true}
      resilience_verify_hashed_bytes:
        description: Bytes to hash in each database, the smallest tables first. The rows of other tables are only counted. By default all.
        type: int
        context: {setting: true}
      resilience_verify_timeout:
        description: Seconds that the verification may take.
        type: float
        default: 86400
        context: {setting: true}
