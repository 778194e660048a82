---
# Runs before the types of the variables are checked. That check would also stop at a failed lookup, but without the variable's name.
- name: secrets | Check that the host's secrets are set
  fraiseql.resilience.require:
    that: __resilience_lacking | length == 0
    message: "{{ inventory_hostname }} needs secrets that have no value: {{ __resilience_lacking | join('; ') }}"
    kind: input
    next_step: >-
      if the cluster has had these secrets, put your copy of its vault file back, because a new passphrase reads no old backup. Otherwise,
      store each secret in Ansible Vault or OpenBao, and set its variable as docs/how-to/setup.md#secrets shows
  vars:
    __resilience_lacking: "{{ query('fraiseql.resilience.missing_secrets', *resilience_host.secrets) }}"
