---
bugfixes:
  - rotate_passwords - if a client keeps an earlier login, the playbook names the role and signs its evidence. It failed without a reason.
