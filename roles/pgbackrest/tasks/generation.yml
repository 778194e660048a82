---
# Playbooks also include this file. A configuration that names no generation is older than key rotation, so it uses generation 1.
- name: generation | Read which encryption key the repositories use
  fraiseql.resilience.shell_info:
    cmd: |
      # A new host has the example file of Debian's package, which uses no key.
      grep --quiet --no-messages -e '^tls-server-' -e '^# Serves generation' /etc/pgbackrest.conf || exit 0
      found=$(sed -n 's/^# Serves generation \([0-9]*\) of the key$/\1/p' /etc/pgbackrest.conf)
      echo "${found:-1}"
  register: __pgbackrest_told
