---
# Included on the observer before a restore stops the members. Needs: cluster, restore, repository, member_is_new. Sets: repository_host,
# announced. Registers: window, promised.
- name: restore | check_restore | Store in a variable whether the repository host can be used
  ansible.builtin.set_fact:
    repository_host: >-
      {{ 'none' if not resilience_layout.repository_host
         else 'silent' if restore.without_repository or host.setup_marks.rc is not defined else 'new' if host.new_host else 'ready' }}
  vars:
    host: "{{ hostvars[repository] }}"

- name: restore | check_restore | Check that the recovery window includes the restore target
  ansible.builtin.include_tasks: check_target.yml
  vars:
    # In check mode, a new member cannot read the repositories yet.
    asked: "{{ repository if member_is_new and ansible_check_mode else restore.member }}"
  when: repository_host == 'ready' or not (member_is_new and ansible_check_mode)

- name: restore | check_restore | Check that the WAL of pg_receivewal can be copied
  fraiseql.resilience.received_wal:
    state: measured
    timeline: "{{ window.target.timeline }}"
    lsn: "{{ window.target.end_lsn }}"
  delegate_to: "{{ repository }}"
  register: receivable
  when: restore.type == 'default' and repository_host == 'ready' and resilience_accept_loss | default('', true) | length == 0

- name: restore | check_restore | Compare the members' own WAL with the WAL that the restore has
  when: restore.type == 'default' and cluster.primary is none and window.target is defined
  block:
    - name: restore | check_restore | Read how much WAL an earlier run has copied from pg_receivewal
      fraiseql.resilience.received_wal:
        state: delivered
      delegate_to: "{{ restore.member }}"
      check_mode: true
      register: copied_before
      when: not member_is_new

    - name: restore | check_restore | Read which commits only the members have
      fraiseql.resilience.received_wal:
        state: held
        lsn: "{{ receivable.end_lsn | default(window.target.end_lsn, true) }}"
        require_lsn: "{{ copied_before.require_lsn | default(omit, true) }}"
      delegate_to: "{{ item }}"
      loop: "{{ restore.members | map('extract', hostvars) | rejectattr('new_host') | map(attribute='inventory_hostname') }}"
      check_mode: true
      register: held
      failed_when: false

- name: restore | check_restore | Check that pg_receivewal can start with a new directory
  fraiseql.resilience.received_wal:
    state: set_aside
  delegate_to: "{{ repository }}"
  check_mode: true
  changed_when: false
  when: repository_host == 'ready'

- name: restore | check_restore | Read which tables are unlogged
  ansible.builtin.include_tasks: ../common/read_serving.yml
  vars:
    serving_members: "{{ (cluster.members | selectattr('name', 'in', restore.members) | selectattr('standing', 'in', ['primary', 'standby']))[:1] }}"

- name: restore | check_restore | Store the unlogged tables in a variable
  ansible.builtin.set_fact:
    announced: "{{ serving.results | default([]) | first | default({}) }}"

- name: restore | check_restore | Check that the restore loses nothing that its plan does not name
  fraiseql.resilience.restore_promise_info:
    # With the protection async, the inventory has accepted the loss of commits that waited for no standby.
    cluster: "{{ cluster | combine({'unconfirmed': none} if resilience_layout.hosts[restore.member].settings.resilience_protection == 'async' else {}) }}"
    restore: "{{ restore }}"
    window: "{{ window | default({}) }}"
    received: "{{ receivable }}"
    held: "{{ held.results | default([]) }}"
    serving: "{{ announced }}"
    repository_host: "{{ repository_host }}"
    accept_loss: "{{ resilience_accept_loss | default(omit, true) }}"
  register: promised
