---
- name: preflight | Check that the host is a member of the cluster
  fraiseql.resilience.require:
    that: inventory_hostname in resilience_layout.members
    message: >-
      {{ inventory_hostname }} is not a member of {{ resilience_cluster }}. Possible: {{ resilience_layout.members | join(', ') }}
    kind: input

# pgBackRest restores pg_control last. Without this file, an earlier restore was interrupted, and continues where it stopped.
- name: preflight | Read whether the member is configured and has data
  fraiseql.resilience.shell_info:
    cmd: |
      test -e {{ (resilience_host.postgresql.data ~ '/global/pg_control') | quote }} && echo data
      test -e {{ (resilience_host.postgresql.config ~ '/postgresql.conf') | quote }} && echo config
      true
  register: __replication_there
