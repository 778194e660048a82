---
- name: preflight | Check that the host is a member of the cluster
  fraiseql.resilience.require:
    that: inventory_hostname in __replication_members
    message: >-
      {{ inventory_hostname }} is not a member of {{ resilience_cluster }}. Possible: {{ __replication_members | join(', ') }}
    kind: input

# pgBackRest restores pg_control last. Without this file, an earlier restore was interrupted, and continues where it stopped.
- name: preflight | Read whether the member is configured and has data
  fraiseql.resilience.shell_info:
    cmd: |
      test -e {{ (__replication_data ~ '/global/pg_control') | quote }} && echo data
      test -e {{ (__replication_config ~ '/postgresql.conf') | quote }} && echo config
      true
  register: __replication_there
