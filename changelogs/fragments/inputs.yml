---
minor_changes:
  - Each playbook declares its inputs in ``<playbook>.meta.yml``, and has a reference page. A misspelt or misplaced variable, on the command
    line or in the inventory, stops the run before its first task.
  - Four secrets of the lab have new names. Remove an existing lab once, with ``make lab-down``.
  - Modules that are only steps of the playbooks are marked as internal, and have no reference page.
  - A run ends with its result in a few lines, also with Ansible's default settings. ``site`` ends with the address to connect to.
  - A playbook that can do several things takes ``resilience_<playbook>_mode``.
security_fixes:
  - An approval also covers the limits by which runbooks end sessions, and whether members may restart.
  - A printed command no longer passes an accepted loss on to the next playbook if a file after ``-e`` has given it.
