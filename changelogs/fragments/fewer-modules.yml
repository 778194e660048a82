---
minor_changes:
  - >-
    site - a new host needs fewer modules. With pipelining, files reach a host without Ansible's module library. A program has only the code
    that it imports.
  - With Ansible's default settings, an error of the collection is shown once. ``-v`` shows all its fields.
bugfixes:
  - status - the verdict is ``unknown`` if Ansible cannot work on a member that the observer sees. No playbook could promote that member.
