---
bugfixes:
  - rotate_passwords - if a client keeps an earlier login, the playbook names the role and signs its evidence.
    Before, it failed and gave no reason.
