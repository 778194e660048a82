---
short_description: &purpose Run a read-only copy of the whole cluster as it was at an earlier time, for a person or a reporting tool.
description: |
  The cluster does not change.
argument_specs:
  restore_copy:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.restore_copy -e resilience_cluster=orders -e resilience_copy_host=pg-b1 \
        -e 'resilience_restore_time="2026-12-18 16:18:57+00"'
    includes: [known_cluster]
    options:
      resilience_copy_host:
        description: The member that runs the copy. It must not be the repository host. A standby is best.
        type: str
        required: true
      resilience_restore_time:
        description: The time of the copy, with its offset from UTC, such as 2026-12-18 16:18:57+00.
        type: str
        context: {question: Time}
      resilience_restore_timeline:
        description: Number of the timeline to follow. Needed only if the target means different data on several timelines.
        type: int
      resilience_restore_repo:
        description: Number of the repository to read. By default the playbook chooses.
        type: int
      resilience_restore_copy_mode:
        description: Whether to start the copy, or to remove it now.
        type: str
        choices: [started, absent]
        default: started
      resilience_copy_hours:
        description: Hours after which the copy is removed, at most 168.
        type: float
        default: 4
        context: {setting: true}
      resilience_copy_directory:
        description: Directory for the folder of the copy. Only root may write to it.
        type: path
        default: /var/lib
        context: {setting: true}
