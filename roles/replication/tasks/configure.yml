---
# In the playbook site, standbys may still be missing.
- name: configure | Check that enough standbys can confirm commits
  when: not __resilience_restarts_here | default(true) and resilience_host.quorum.needed > 0
  block:
    - name: configure | Read which standbys stream from this member
      fraiseql.resilience.shell_info:
        cmd: "{{ (__replication_ask + ['--command=' ~ __replication_asked]) | map('quote') | join(' ') }}"
      vars:
        __replication_asked: >-
          SELECT 'from ' || application_name FROM pg_stat_replication WHERE state = 'streaming'
          UNION ALL SELECT 'primary' WHERE NOT pg_is_in_recovery()
      register: __replication_streams

    - name: configure | Check that commits would not wait for missing standbys
      fraiseql.resilience.require:
        that: "'primary' not in __replication_streams.stdout_lines or __replication_streaming | length >= resilience_host.quorum.needed"
        message: >-
          Commits would wait for {{ resilience_host.quorum.needed }} of {{ resilience_host.quorum.confirmers | join(', ') }}, but only
          {{ __replication_streaming | join(', ') | default('none', true) }} stream from {{ inventory_hostname }}
        kind: input
        next_step: correct resilience_protection or pgbackrest_receiver_name, or repair the missing standbys
      vars:
        __replication_streaming: "{{ resilience_host.quorum.confirmers | select('in', __replication_streams.stdout_lines
          | map('regex_replace', '^from ', '')) }}"

- name: configure | Write the password file that the standby uses for replication
  ansible.builtin.import_tasks: passfile.yml

- name: configure | Write the replication settings and switchover programs
  fraiseql.resilience.files:
    files:
      - {dest: "{{ resilience_host.postgresql.config }}/conf.d/replication.conf", template: replication.conf.j2, owner: postgres, group: postgres}
      - {dest: /usr/local/lib/fraiseql-resilience/armed_state.py, copy: armed_state.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/blockers.py, copy: ../../../plugins/module_utils/recovery/blockers.py}
      - {dest: /usr/local/lib/fraiseql-resilience/gateway_word.py, copy: gateway_word.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/promote_when_shut_down.py, copy: promote_when_shut_down.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/stop_when_drained.py, copy: stop_when_drained.py, mode: "0755"}
  notify: Reload PostgreSQL's replication settings
