---
# Runs on the primary. A repository that was created again lacks the history of the current timeline. Another repository has it.
- name: histories | Find missing timeline history files
  fraiseql.resilience.recovery_window_info:
    stanza: "{{ resilience_stanza }}"
    user: "{{ pgbackrest_user }}"
    read_wal: false
  delegate_to: "{{ resilience_layout.repository_host or inventory_hostname }}"
  register: __pgbackrest_window

- name: histories | Copy missing timeline history files to each repository
  fraiseql.resilience.pgbackrest_repository:
    stanza: "{{ resilience_stanza }}"
    repo: "{{ item }}"
    state: present
    refill: true
    refill_from: "{{ resilience_layout.repos }}"
    user: "{{ pgbackrest_user }}"
  loop: "{{ resilience_layout.repos }}"
  loop_control:
    label: "repository {{ item }}"
  when: __pgbackrest_lacking | length > 0
  vars:
    __pgbackrest_lacking: >-
      {{ __pgbackrest_window.checks | selectattr('verdict', '==', 'failed')
         | selectattr('code', '==', 'history_missing') | selectattr('repo', '==', item | int) }}
