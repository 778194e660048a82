---
# Included on the observer if no member answers. Needs: cluster.
#
# A restore leaves its variables in the fence mark of the restored member, one on each line. It removes that mark when replay begins,
# and unmasks Patroni only after replay.
- name: unfinished_restore | Read whether a restore has stopped the members
  fraiseql.resilience.shell_info:
    cmd: >-
      if test -e {{ mark }}; then runuser -u postgres -- cat {{ mark }};
      else systemctl show --value --property=LoadState {{ hostvars[item].resilience_patroni_unit | default('patroni.service') | quote }}; fi
  vars:
    mark: /var/lib/fraiseql-resilience/fenced
  delegate_to: "{{ item }}"
  loop: "{{ cluster.members | selectattr('ssh_answers') | map(attribute='name') }}"
  ignore_unreachable: true
  register: fence_marks

- name: unfinished_restore | Check that no restore is unfinished
  fraiseql.resilience.require:
    that: request | length == 0
    message: A restore has stopped the members, and has not ended
    next_step: >-
      if it no longer runs, check its target in the command below, and run it again. Commits after the target leave the database
    next_playbook: restore
    next_variables: "{{ dict(request) }}"
  vars:
    marks: "{{ fence_marks.results | default([]) | map(attribute='stdout', default='') | join('\n') }}"
    request: "{{ marks | regex_findall('^(resilience_(?:restore_[a-z_]+|lost_region))=(.*)$', multiline=true) }}"

# Clients may have committed there since, so another restore to the same target could lose rows.
- name: unfinished_restore | Check that no restored member has stopped before Patroni took it over
  fraiseql.resilience.require:
    that: restored | length == 0 or cluster.engine != 'patroni'
    message: A restore has replaced the data of {{ restored | join(', ') }}, and has ended before it started Patroni there
    next_step: start PostgreSQL there, which completes its replay. Then run the playbook status
    next_shell: systemctl start $(grep -Eom1 "postgresql@[[:alnum:]_.-]+" /etc/fraiseql-resilience/member.json)
    next_host: "{{ restored | join(',') }}"
    next_playbook: status
  vars:
    restored: "{{ fence_marks.results | default([]) | selectattr('stdout', 'defined') | selectattr('stdout', '==', 'masked') | map(attribute='item') }}"
