---
- name: configure | Read pgBackRest's version
  fraiseql.resilience.shell_info:
    cmd: |
      pgbackrest version || exit
      hostname -I | grep -q : && grep -qx 0 /proc/sys/net/ipv6/bindv6only && echo dual-stack
      runuser --user={{ pgbackrest_user | quote }} -- head --bytes=8 \
        {{ (pgbackrest_repo1_path ~ '/backup/' ~ resilience_stanza ~ '/backup.info') | quote }} 2>/dev/null |
        sed -n 's/^Salted__$/encrypted/p; s/^.backrest*$/plain/p'
  register: __pgbackrest_answer
  when: not (ansible_check_mode and __resilience_apt | default({}) is changed)

- name: configure | Check that pgbackrest_repo1_encrypted describes the repository
  fraiseql.resilience.require:
    that: ('plain' if pgbackrest_repo1_encrypted | bool else 'encrypted') not in __pgbackrest_answer.stdout_lines | default([])
    message: >-
      pgbackrest_repo1_encrypted is {{ pgbackrest_repo1_encrypted | bool | lower }}, but the repository in {{ pgbackrest_repo1_path }} is
      {{ 'not ' if pgbackrest_repo1_encrypted | bool else '' }}encrypted
    kind: input
    next_step: set pgbackrest_repo1_encrypted to {{ (not pgbackrest_repo1_encrypted | bool) | lower }} in the inventory
  when: __pgbackrest_is_repository | bool

- name: configure | Create the directories of pgBackRest
  fraiseql.resilience.files:
    files: "{{ __pgbackrest_directories }}"

# pgBackRest creates this directory at its first use. If another user is quicker, neither archiving nor a backup works.
- name: configure | Reserve pgBackRest's directory of locks at each boot
  fraiseql.resilience.files:
    files:
      - dest: "{{ __pgbackrest_locks }}"
        content: "d /tmp/pgbackrest 0770 {{ pgbackrest_user }} {{ pgbackrest_user }} -\n"
  notify: Create pgBackRest's directory of locks

- name: configure | Write pgBackRest's configuration
  fraiseql.resilience.files:
    files:
      - {dest: /etc/pgbackrest.conf, template: pgbackrest.conf.j2, group: "{{ pgbackrest_user }}", mode: "0640"}
  no_log: "{{ resilience_secure_logging | bool }}"
  notify: Reload the pgBackRest server
  when: not (__pgbackrest_is_repository | bool and __pgbackrest_switch | bool)

# With these files, pgBackRest would ignore or extend /etc/pgbackrest.conf. The adoption has saved them.
- name: configure | Remove the operator's files that pgBackRest would prefer
  fraiseql.resilience.owned_files:
    files:
      - {dest: "{{ item }}", state: absent}
  loop: "{{ __resilience_found.host.superseded | default([]) if __resilience_adopting else [] }}"
  diff: false
  notify: Reload the pgBackRest server

- name: configure | Switch the repository host to another encryption key
  ansible.builtin.include_tasks:
    file: switch.yml
    apply:
      tags: [pgbackrest_configure]
  when: __pgbackrest_is_repository | bool and __pgbackrest_switch | bool

- name: configure | Schedule the removal of old backups with earlier encryption keys
  ansible.builtin.include_tasks:
    file: configure_expiry.yml
    apply:
      tags: [pgbackrest_configure]
  when: __pgbackrest_backs_up | bool

- name: configure | Write the systemd unit of the pgBackRest server
  fraiseql.resilience.files:
    files:
      - {dest: /etc/systemd/system/pgbackrest.service, template: pgbackrest.service.j2}
  notify: Restart the pgBackRest server

- name: configure | Install the program that restore_command runs
  fraiseql.resilience.files:
    files:
      - {dest: "{{ __pgbackrest_library }}/restore_wal.py", copy: restore_wal.py, mode: "0755"}
  when: __pgbackrest_is_member | bool

- name: configure | Write the list of repositories on hosts that take backups
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience/repository.json, template: repository.json.j2}
  when: __pgbackrest_backs_up | bool
  notify: "{{ ['Restart pg_receivewal'] if __pgbackrest_receives | bool else [] }}"

- name: configure | Configure pg_receivewal
  ansible.builtin.include_tasks:
    file: configure_receiver.yml
    apply:
      tags: [pgbackrest_configure]
  when: __pgbackrest_receives | bool
