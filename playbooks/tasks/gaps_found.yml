---
# Included on the observer after a failover, before its backup. Needs: cluster, in_use (numbers of repositories). Sets: gaps, with
# checks for the verdict of the failover or its drill, and all gaps in words, also those that a later backup has followed.
- name: gaps_found | Read what each repository can restore
  fraiseql.resilience.recovery_window_info:
    stanza: "{{ resilience_stanza | default(resilience_cluster) }}"
    answer_within: 60
    read_wal: false
  delegate_to: "{{ cluster.primary }}"
  register: archive_read

- name: gaps_found | Store the gaps in a variable
  ansible.builtin.set_fact:
    gaps:
      checks: "{{ ([open_gap] if gaps_broken else []) + ([unread] if gaps_silent else []) }}"
      named: >-
        {{ gaps_windows | selectattr('ends_in_gap') | map(attribute='repo') | unique
           | map('regex_replace', '^(.+)$', 'Repository \1 has a gap in its WAL, and cannot restore the times between the gap and the next backup') }}
  vars:
    gaps_windows: "{{ archive_read.windows | selectattr('timeline', '==', cluster.timeline) }}"
    gaps_broken: "{{ gaps_windows | map(attribute='repo') | difference(gaps_windows | rejectattr('ends_in_gap') | map(attribute='repo')) | sort }}"
    gaps_silent: "{{ in_use | difference(gaps_windows | map(attribute='repo')) | sort }}"
    open_gap:
      name: archive_has_no_gap
      verdict: failed
      reason: >-
        repository {{ gaps_broken | join(' and ') }} has a gap in its WAL, and cannot restore the times between the gap and the failover's
        backup. Clients can write to {{ cluster.primary }}. The playbook rejoin copies what another repository has
    unread:
      name: archive_was_read
      verdict: unknown
      reason: >-
        repository {{ gaps_silent | join(' and ') }} did not answer, or had no backup that leads to timeline {{ cluster.timeline }}.
        So it may not restore the times before the failover's backup. The playbook status reads it again
