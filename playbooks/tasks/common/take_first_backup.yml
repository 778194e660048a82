---
# Included on the observer. Takes the first backup of the new history. Needs: cluster. May have: left_out, the repositories that do not
# answer. Without repository 1, the primary itself takes the backup, and this also proves archiving.
- name: common | take_first_backup | Make the new timeline restorable from each repository
  vars:
    answering: "{{ resilience_layout.repos | reject('in', left_out | default([])) }}"
    taker: "{{ resilience_layout.repository_host if resilience_layout.repository_host and 1 in answering else cluster.primary }}"
  block:
    - name: common | take_first_backup | Take a backup on the new timeline
      fraiseql.resilience.pgbackrest_backup:
        stanza: "{{ resilience_layout.stanza }}"
        repo: "{{ answering | first }}"
        type: incr
        from_primary: true
        # A backup of a killed run may still be running, perhaps a full one. So wait as long as for a new backup.
        wait: "{{ resilience_host.settings.pgbackrest_backup_timeout }}"
      delegate_to: "{{ taker }}"

    - name: common | take_first_backup | Record when archiving worked again
      fraiseql.resilience.rto_timer:
        mark: archiving_back
        detail: "timeline {{ cluster.timeline }} in repository {{ answering | first }}; repository 1 is lost"
      when: 1 not in answering

    - name: common | take_first_backup | Record when the new backup ended
      fraiseql.resilience.rto_timer:
        mark: new_backup

    - name: common | take_first_backup | Read which timelines the repositories can restore
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_layout.stanza }}"
      delegate_to: "{{ taker }}"
      register: restorable
      when: answering | length > 1

    # The new timeline may begin before the oldest backup of another repository. Then the loss of a region would lose all newer data.
    - name: common | take_first_backup | Take a full backup where the new timeline cannot be restored
      fraiseql.resilience.pgbackrest_backup:
        stanza: "{{ resilience_layout.stanza }}"
        repo: "{{ item }}"
        type: full
        from_primary: true
        wait: "{{ resilience_host.settings.pgbackrest_backup_timeout }}"
      delegate_to: "{{ taker }}"
      loop: "{{ answering[1:] }}"
      when:
        - item in restorable.timelines | map(attribute='repo')
        - cluster.timeline not in restorable.windows | selectattr('repo', '==', item) | rejectattr('ends_in_gap') | map(attribute='timeline')
