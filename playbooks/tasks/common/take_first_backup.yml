---
# Included on the observer. Takes the first backup of the new history. Needs: cluster. May have: repository_lost. Then the
# primary itself takes a full backup into the object store, and this also proves archiving. And store_lost, if the object
# store does not answer.
- name: common | take_first_backup | Take a backup on the new timeline
  fraiseql.resilience.pgbackrest_backup:
    stanza: "{{ resilience_layout.stanza }}"
    repo: "{{ 2 if repository_lost | default(false) else 1 }}"
    type: incr
    from_primary: true
    # A backup of a killed run may still be running, perhaps a full one. So wait as long as for a new backup.
    wait: "{{ resilience_host.settings.pgbackrest_backup_timeout }}"
  delegate_to: "{{ cluster.primary if repository_lost | default(false) else resilience_layout.repository_host or cluster.primary }}"

- name: common | take_first_backup | Record when archiving worked again
  fraiseql.resilience.rto_timer:
    mark: archiving_back
    detail: "timeline {{ cluster.timeline }} in repository 2; repository 1 is lost"
  when: repository_lost | default(false)

- name: common | take_first_backup | Record when the new backup ended
  fraiseql.resilience.rto_timer:
    mark: new_backup

# The new timeline may begin before the oldest backup of repository 2. Then the loss of a region would lose all newer data.
- name: common | take_first_backup | Make sure that repository 2 can restore the new timeline
  when: not repository_lost | default(false) and not store_lost | default(false)
  delegate_to: "{{ resilience_layout.repository_host or cluster.primary }}"
  block:
    - name: common | take_first_backup | Read which timelines the repositories can restore
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_layout.stanza }}"
      register: restorable

    - name: common | take_first_backup | Take a full backup in repository 2
      fraiseql.resilience.pgbackrest_backup:
        stanza: "{{ resilience_layout.stanza }}"
        repo: 2
        type: full
        from_primary: true
        wait: "{{ resilience_host.settings.pgbackrest_backup_timeout }}"
      when:
        - 2 in restorable.timelines | map(attribute='repo')
        - cluster.timeline not in restorable.windows | selectattr('repo', '==', 2) | rejectattr('ends_in_gap') | map(attribute='timeline')
