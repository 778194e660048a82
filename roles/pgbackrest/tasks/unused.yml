---
# Runs on the member on which a new cluster would begin. Checks that no repository has this stanza, with any encryption key.
- name: unused | Look for backups on the repository host
  fraiseql.resilience.shell_info:
    cmd: |
      for folder in {{ __pgbackrest_path | quote }} {{ __pgbackrest_path | quote }}/key-*; do
        [ ! -e "$folder"/backup/{{ resilience_stanza | quote }}/backup.info ] || echo "$folder"
      done
  vars:
    __pgbackrest_path: "{{ resilience_layout.hosts[item].settings.pgbackrest_repo1_path }}"
  delegate_to: "{{ item }}"
  loop: "{{ resilience_layout.repository_hosts }}"
  register: __pgbackrest_on_host

- name: unused | Ask the stores
  when: __pgbackrest_stores | length > 0 and not ansible_check_mode
  block:
    - name: unused | Install pgBackRest
      ansible.builtin.import_tasks: install.yml

    # The host has no configuration yet. pgBackRest gets one through a pipe of its own user, so that no file and no argument has the key.
    - name: unused | Look for backups in each store
      ansible.builtin.command:
        argv:
          - runuser
          - --user={{ pgbackrest_user }}
          - --
          - bash
          - -c
          - |
            set -eu
            settings=$(cat)
            list() { echo "$settings" | timeout 60 pgbackrest --config=/dev/stdin --log-level-console=off --log-level-stderr=error repo-ls "$@"; }
            keys=$(list --filter='^key-[0-9]+$')
            for key in '' $keys; do list --filter='^backup[.]info$' "${key:+$key/}backup/$0"; done
          - "{{ resilience_stanza }}"
        chdir: /
        expand_argument_vars: false
        stdin: |
          [global]
          io-timeout={{ pgbackrest_io_timeout }}
          {{ lookup('ansible.builtin.template', 'store.conf.j2', template_vars={'store': __pgbackrest_stores[item], 'repo': 1, 'suffix': ''}) }}
      loop: "{{ __pgbackrest_stores | list }}"
      register: __pgbackrest_in_store
      changed_when: false
      failed_when: false
      no_log: "{{ resilience_secure_logging | bool }}"

    - name: unused | Check that each store answers
      fraiseql.resilience.require:
        that: __pgbackrest_unread | length == 0
        message: >-
          Repository {{ __pgbackrest_unread[0].item | default('') }} cannot be read, so it is unknown whether it has backups of
          {{ resilience_cluster }}: {{ __pgbackrest_unread[0].stderr_lines[0] | default('it gave no answer within 60 s') }}
        next_step: >-
          make sure that the store answers, and check pgbackrest_repositories. Then run the same command again. If the cluster has lost its
          hosts, run the playbook restore instead
        next_variables: {}
      vars:
        __pgbackrest_unread: "{{ __pgbackrest_in_store.results | selectattr('rc') }}"

- name: unused | Check that no backups exist before a new cluster is created
  fraiseql.resilience.require:
    that: __pgbackrest_holders | length == 0
    message: >-
      No member of {{ resilience_cluster }} has data, but {{ __pgbackrest_holders | join(' and ') }}
      {{ 'has' if __pgbackrest_holders | length == 1 else 'have' }} backups of stanza {{ resilience_stanza }}. A new, empty cluster could not use this stanza
    next_step: >-
      restore the cluster with the playbook restore. If the old cluster is no longer needed, delete its stanza from the repositories
      instead
    next_playbook: restore
  vars:
    __pgbackrest_holders: >-
      {{ (['the repository'] if __pgbackrest_on_host.results | selectattr('stdout') | list else [])
         + (['the store'] if __pgbackrest_in_store.results | default([]) | map(attribute='stdout', default='') | select | list else []) }}
