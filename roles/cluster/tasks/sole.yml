---
# Runs before a host joins the cluster. A host has only one configuration of pgBackRest, PgBouncer and so on, so a second cluster
# would overwrite the first one's.
- name: sole | Read which cluster the host belongs to
  fraiseql.resilience.shell_info:
    cmd: |
      command -v runuser >/dev/null || echo 'no sbin'
      grep --no-filename --only-matching '"cluster": "[^"]*"' \
        {{ __resilience_root | quote }}/etc/fraiseql-resilience/*.json 2>/dev/null
      grep --no-filename --only-matching '"address": "[^"]*"' \
        {{ __resilience_root | quote }}/etc/fraiseql-resilience/gateway.json \
        {{ __resilience_root | quote }}/etc/fraiseql-resilience/observer.json 2>/dev/null
      test -e {{ __resilience_root | quote }}/etc/fraiseql-resilience/adopted.json && echo adopted
      test -e {{ __resilience_root | quote }}/var/lib/fraiseql-resilience-adoption/unfinished && echo adopting
      true
  register: __resilience_known

# Without /usr/sbin in PATH, apt and many other tasks would fail halfway through the run.
- name: sole | Check that root finds the programs in /usr/sbin
  fraiseql.resilience.require:
    that: "'no sbin' not in __resilience_known.stdout_lines"
    message: >-
      The PATH of root lacks /usr/sbin on {{ inventory_hostname }}: su keeps the PATH of the user that logs in
    kind: input
    next_step: set ansible_become_flags to "-" in the inventory, then run this command again

- name: sole | Check that the host belongs to no other cluster
  fraiseql.resilience.require:
    that: __resilience_others | length == 0
    message: >-
      {{ inventory_hostname }} already belongs to the cluster {{ __resilience_others | join(' and ') }}
      (see /etc/fraiseql-resilience/*.json on that host), so it cannot become part of {{ resilience_cluster }}. Possible: separate
      hosts for each cluster
    kind: input
    next_step: correct resilience_cluster or the groups in the inventory. If the other cluster is no longer needed, remove those files
  vars:
    __resilience_others: >-
      {{ __resilience_known.stdout_lines | select('match', '"cluster": ') | map('split', '"') | map(attribute=3) | unique
         | reject('==', resilience_cluster | string) }}
