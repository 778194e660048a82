---
# Runs on the repository host, or else on the primary, after that has started. Check mode skips what needs an installed pgBackRest or an existing stanza.
- name: stanza | Create the stanza and wait until WAL reaches each repository
  fraiseql.resilience.pgbackrest_stanza:
    stanza: "{{ resilience_stanza }}"
    repos: "{{ resilience_layout.repos }}"
    user: "{{ pgbackrest_user }}"
    check: "{{ not __resilience_unarchived }}"
    timeout: "{{ 3 * pgbackrest_archive_timeout | int + 60 }}"
  register: __pgbackrest_stanza
  when: not (ansible_check_mode and (__resilience_apt | default({}) is changed or __resilience_adopting))

- name: stanza | Take missing full backups in each repository
  fraiseql.resilience.pgbackrest_backup:
    stanza: "{{ resilience_stanza }}"
    repo: "{{ item }}"
    type: full
    only_if_none: true
    user: "{{ pgbackrest_user }}"
    timeout: "{{ pgbackrest_backup_timeout }}"
  loop: "{{ resilience_layout.repos }}"
  loop_control:
    label: "repository {{ item }}"
  when:
    - not __resilience_unarchived
    - not (ansible_check_mode and (__pgbackrest_stanza is skipped or __pgbackrest_stanza is changed))
