---
# Included on the observer after a rejoin. Counts and judges the rows that this run, or a run without a verdict, has set aside. Needs:
# cluster, history, histories, history_unasked, repaired. Sets on localhost: set_aside, for the evidence and for mark_rows_reported.yml.
- name: rejoin | count_rows | Read which rows the members have set aside
  fraiseql.resilience.history_info:
    primary: "{{ history.primary }}"
  delegate_to: "{{ item }}"
  loop: "{{ cluster.members | selectattr('ssh_answers') | map(attribute='name') | difference(hostvars.localhost.rejoined.unreachable) }}"
  register: on_members

# Where a member's disks are lost, only pg_receivewal's WAL proves its rows. With Patroni, pg_receivewal confirms no commit.
- name: rejoin | count_rows | Save rows that exist only in the WAL of pg_receivewal
  fraiseql.resilience.received_wal:
    state: read
    saved: "{{ on_members.results | map(attribute='set_aside') | flatten }}"
  delegate_to: &repository "{{ resilience_layout.reader }}"
  register: only_received
  when: cluster.engine == 'manual' and resilience_layout.repository_hosts | difference(history_unasked) | length > 0

- name: rejoin | count_rows | Judge the rows that were set aside
  ansible.builtin.set_fact:
    set_aside: "{{ judged_rows | combine({'checks': [judged_rows.check] if resilience_scenario is not defined else []}) }}"
  vars:
    judged_rows: >-
      {{ on_members.results | fraiseql.resilience.rows_set_aside(receiver, before, resilience_accept_loss | default('', true)) }}
    before: "{{ [history] + histories.results }}"
    receiver:
      host: *repository
      silent: "{{ cluster.receivers | length > 0 and cluster.engine == 'manual' and only_received is skipped }}"
      kept: "{{ repaired.kept | default(none) }}"
      folders: "{{ only_received.folders | default([]) }}"
  delegate_to: localhost
  delegate_facts: true

- name: rejoin | count_rows | Show how many rows were set aside, and where
  ansible.builtin.debug:
    msg: "{{ hostvars.localhost.set_aside.check.reason }}"

# A drill knows from its ledger which rows were acknowledged.
- name: rejoin | count_rows | Leave the verdict about these rows to the drill
  ansible.builtin.include_tasks: mark_rows_reported.yml
  when: resilience_scenario is defined
