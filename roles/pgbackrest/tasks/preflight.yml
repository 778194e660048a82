---
- name: preflight | Check that the cluster has the hosts that pgBackRest needs
  fraiseql.resilience.require:
    that: resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'pgbackrest') | length == 0
    message: "{{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'pgbackrest') }}"
    kind: input

- name: preflight | Check that resilience_cipher_passphrase is strong
  fraiseql.resilience.require:
    that:
      - resilience_cipher_passphrase | length >= 16
      - resilience_cipher_passphrase not in ['zWaf6XtpjIVZC5444yXB+cgFDFl7MxGlgkZSaoPvTGirhPygu4jOKOXf9LO4vjfO']
    message: resilience_cipher_passphrase must have 16 characters or more, and must not be the example from pgBackRest's documentation
    kind: input
    next_step: >-
      create a random passphrase (openssl rand -base64 48), store it in a vault, and keep a copy in a place that survives the loss of every
      host
  no_log: "{{ resilience_secure_logging | bool }}"

- name: preflight | Read which encryption key the repositories use
  ansible.builtin.import_tasks: generation.yml

- name: preflight | Check that the repositories' encryption key stays the same
  fraiseql.resilience.require:
    that: not __pgbackrest_switch | bool or pgbackrest_switch_allowed | bool
    message: >-
      {{ inventory_hostname }} uses generation {{ __pgbackrest_served }} of the repositories' encryption key, but the inventory asks for
      generation {{ pgbackrest_serving_generation }}. Only the playbook rotate_repository_key can change the key without a loss of WAL
    next_step: >-
      to keep the key, set resilience_cipher_generation={{ __pgbackrest_served }} and its passphrase in the inventory. To change the key,
      run the playbook rotate_repository_key
    next_playbook: rotate_repository_key

- name: preflight | Check that pgbackrest_receiver_limit_mb is high enough
  fraiseql.resilience.require:
    that: pgbackrest_receiver_limit_mb | int >= 2 * pgbackrest_receiver_keep_mb | int
    message: >-
      pgbackrest_receiver_limit_mb ({{ pgbackrest_receiver_limit_mb }}) must be at least twice pgbackrest_receiver_keep_mb
      ({{ pgbackrest_receiver_keep_mb }}), otherwise WAL that no repository has could be deleted
    kind: input
  when: __pgbackrest_receives | bool
