---
# Included on the observer. Restores tables beside the current ones. Needs: cluster, repository, resilience_table; asked_time, or if that is
# empty asked_mistake; and time, which is searched.time or asked_time. Registers: present, searched, extracted, loaded.
- name: restore_table | restore_tables | Check that the tables can be restored beside the current ones
  fraiseql.resilience.restored_table:
    state: planned
    table: "{{ resilience_table }}"
    time: "{{ asked_time | default(omit, true) }}"
    owner: "{{ resilience_table_owner | default(omit, true) }}"
  delegate_to: "{{ cluster.primary }}"
  register: present

- name: restore_table | restore_tables | Ask the host of the temporary copy
  ansible.builtin.ping:
  delegate_to: "{{ resilience_verify_host | default(repository) }}"
  ignore_unreachable: true
  register: copy_host

- name: restore_table | restore_tables | Check that the host of the temporary copy answers
  fraiseql.resilience.require:
    that: copy_host.ping is defined
    message: >-
      {{ resilience_verify_host | default(repository) }} does not answer, so the temporary copy of the cluster needs another host
    next_variables:
      resilience_verify_host: "{{ cluster.members | selectattr('standing', '==', 'standby') | map(attribute='name') | last | default(cluster.primary) }}"

- name: restore_table | restore_tables | Show what is not restored or checked
  ansible.builtin.debug:
    msg: "{{ present.plan }}"

- name: restore_table | restore_tables | Extend the recovery window until now
  ansible.builtin.include_tasks: ../restore/archive_wal.yml
  when: not ansible_check_mode

- name: restore_table | restore_tables | Choose a repository with the newest WAL
  ansible.builtin.include_tasks: ../restore/check_target.yml
  vars:
    asked: "{{ resilience_verify_host | default(repository) }}"
    restore:
      type: default
      target: ""
      exclusive: false
      timeline: "{{ resilience_restore_timeline | default('') }}"
      repo: "{{ resilience_restore_repo | default('') }}"
  when: asked_time | length == 0

- name: restore_table | restore_tables | Search the WAL for the mistake
  fraiseql.resilience.restored_table:
    state: searched
    table: "{{ resilience_table }}"
    before: "{{ asked_mistake }}"
    since: "{{ resilience_restore_since | default(omit, true) }}"
    present: "{{ present }}"
    stanza: "{{ resilience_layout.stanza }}"
    repo: "{{ window.target.repo }}"
    timeline: "{{ window.target.timeline }}"
    directory: "{{ resilience_verify_directory | default(omit) }}"
  delegate_to: "{{ resilience_verify_host | default(repository) }}"
  register: searched
  when: asked_time | length == 0

- name: restore_table | restore_tables | Show the mistake
  ansible.builtin.debug:
    msg: "Found: {{ searched.mistake }}."
  when: asked_time | length == 0

- name: restore_table | restore_tables | Check that the recovery window includes the restore time
  ansible.builtin.include_tasks: ../restore/check_target.yml
  vars:
    asked: "{{ resilience_verify_host | default(repository) }}"
    # Check mode does not archive the newest WAL. The restore will.
    awaited: "{{ ansible_check_mode and not present.archived and asked_time | length > 0 }}"
    restore:
      type: "{{ 'default' if awaited else 'time' }}"
      target: "{{ '' if awaited else time }}"
      exclusive: false
      # The search has followed the current timeline.
      timeline: "{{ resilience_restore_timeline | default('' if asked_time else cluster.timeline) }}"
      repo: "{{ resilience_restore_repo | default('') }}"

- name: restore_table | restore_tables | Create a passphrase to encrypt the copied rows
  ansible.builtin.set_fact:
    table_passphrase: "{{ lookup('ansible.builtin.password', '/dev/null', length=40, chars=['ascii_letters', 'digits']) }}"
  no_log: true

- name: restore_table | restore_tables | Move the rows to the primary through the repository
  vars:
    through: "{{ 2 if 1 in window.unusable | map(attribute='repo') else 1 }}"
  block:
    - name: restore_table | restore_tables | Copy the tables out of a temporary restore of the cluster
      fraiseql.resilience.restored_table:
        state: extracted
        table: "{{ resilience_table }}"
        time: "{{ time }}"
        present: "{{ present }}"
        # The search has seen the table in the WAL.
        existed: "{{ asked_time | length == 0 or resilience_table_existed | default(false) }}"
        stanza: "{{ resilience_layout.stanza }}"
        repo: "{{ window.target.repo }}"
        set: "{{ window.target.set }}"
        timeline: "{{ window.target.timeline }}"
        through: "{{ through }}"
        passphrase: "{{ table_passphrase }}"
        directory: "{{ resilience_verify_directory | default(omit) }}"
      delegate_to: "{{ resilience_verify_host | default(repository) }}"
      register: extracted

    - name: restore_table | restore_tables | Load the restored rows and compare them with the current rows
      fraiseql.resilience.restored_table:
        state: loaded
        table: "{{ extracted.definitions | list }}"
        time: "{{ time }}"
        owner: "{{ resilience_table_owner | default(omit, true) }}"
        references: "{{ resilience_table_references | default(false) }}"
        extracted: "{{ extracted }}"
        passphrase: "{{ table_passphrase }}"
      delegate_to: "{{ cluster.primary }}"
      register: loaded
      when: not ansible_check_mode
  # If this run is killed, the next run or a timer removes the rows.
  always:
    - name: restore_table | restore_tables | Remove the rows from the repository
      fraiseql.resilience.restored_table:
        state: removed
        table: "{{ resilience_table }}"
        stanza: "{{ resilience_layout.stanza }}"
        through: "{{ through }}"
        passphrase: "{{ table_passphrase }}"
      delegate_to: "{{ resilience_verify_host | default(repository) }}"
      when: not ansible_check_mode
