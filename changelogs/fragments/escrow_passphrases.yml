---
minor_changes:
  - key_escrow_info - the result ``keys`` is now ``passphrases``, because Jinja takes ``keys`` for a method.
