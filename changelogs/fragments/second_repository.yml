---
bugfixes:
  - >-
    restore - after a restore to a time before the oldest backup of repository 2, this repository could not restore the cluster until its next
    full backup. Now ``restore``, ``failover`` and ``failback`` take this backup if it is needed.
  - verify, health - checks about a damaged table list and about the list of managed files now name the playbook that repairs them.
  - drill, restore - on a slow host, a slow commit before a restore was taken for the outage. The drill then failed, with an RTO that was too short.
  - pgbackrest - after a rotation of the repositories' key, ``site`` and ``rejoin`` refused a new host on which pgBackRest was installed already.
  - lab - on a busy machine, Ansible left the lab's hosts too little CPU time. Commits waited for seconds, and drills failed.
  - evidence - the advice about an unknown signature no longer names a temporary file.
