---
# Included on the observer before a recovery. Needs: cluster. Registers: fence_marks.
#
# A restore leaves its variables in the fence mark of the restored member, one on each line, until clients may commit there. After
# that, and until Patroni takes over, only this member has a masked Patroni and no masked PostgreSQL.
- name: restore | find_unfinished_restore | Read the fence marks, or report why not
  block:
    - name: restore | find_unfinished_restore | Read whether a restore has stopped the members
      fraiseql.resilience.shell_info:
        cmd: |
          cd /var/lib/fraiseql-resilience || exit 0
          if test -e fenced; then
            runuser -u postgres -- cat fenced && printf '\nfenced'
          elif test -e restore.json && systemctl is-enabled {{ patroni | quote }} | grep -q masked &&
            systemctl is-enabled {{ server }} | grep -qv masked; then
            echo restored
          fi
      vars:
        patroni: "{{ resilience_layout.hosts[item].settings.resilience_patroni_unit }}"
        server: &server $(grep -Eom1 "postgresql@[[:alnum:]_.-]+" /etc/fraiseql-resilience/member.json)
      delegate_to: "{{ item }}"
      loop: "{{ [cluster.primary] if cluster.primary else cluster.members | selectattr('ssh_answers') | map(attribute='name') }}"
      ignore_unreachable: true
      register: fence_marks
  rescue:
    # The broken disk of a lost primary must not stop its failover.
    - name: restore | find_unfinished_restore | Report why a fence mark cannot be read
      ansible.builtin.debug:
        msg: "{{ fence_marks.results | default([fence_marks]) | select('failed') | map(attribute='msg', default='') }}"

- name: restore | find_unfinished_restore | Check that no restore is unfinished
  fraiseql.resilience.require:
    that: request | length == 0
    message: A restore has stopped the members, and has not ended
    next_step: >-
      if it no longer runs, check its target in the command below, and run it again. Commits after the target leave the database
    next_playbook: restore
    next_variables: "{{ request }}"
  vars:
    marks: "{{ fence_marks.results | default([]) | map(attribute='stdout', default='') | join('\n') }}"
    request: "{{ dict(marks | regex_findall('^(resilience_(?:restore_[a-z_]+|lost_region))=(.*)$', multiline=true)) }}"

- name: restore | find_unfinished_restore | Check that no restored member has stopped before Patroni took it over
  fraiseql.resilience.require:
    that: restored | length == 0 or cluster.primary is not none or cluster.engine != 'patroni'
    message: A restore has replaced the data of {{ restored | join(', ') }}, and has ended before it started Patroni there
    next_step: start PostgreSQL there, then run the playbook status
    # The unit has no timeout of its own. The start goes on after this one.
    next_shell: timeout 60 systemctl start {{ server }} || test $? = 124
    next_host: "{{ restored | join(',') }}"
    next_playbook: status
  vars:
    server: *server
    restored: "{{ fence_marks.results | default([]) | selectattr('stdout', 'defined') | selectattr('stdout', '==', 'restored') | map(attribute='item') }}"
