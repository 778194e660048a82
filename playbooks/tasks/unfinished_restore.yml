---
# Included on the observer if no member accepts writes. Needs: cluster.
- name: unfinished_restore | Read whether a restore has stopped the members
  fraiseql.resilience.shell_info:
    cmd: "runuser -u postgres -- grep -s resilience_restore_member /var/lib/fraiseql-resilience/fenced || true"
  delegate_to: "{{ item }}"
  loop: "{{ cluster.members | selectattr('standing', '==', 'refused') | selectattr('ssh_answers') | map(attribute='name') }}"
  ignore_unreachable: true
  register: fence_marks

- name: unfinished_restore | Check that no restore is unfinished
  fraiseql.resilience.require:
    that: requests | length == 0
    message: A restore has stopped the members, and has not ended
    next_step: >-
      if it no longer runs, check its target in the command below, and run it again. Commits after the target leave the database
    next_playbook: restore
    next_variables: >-
      {{ requests | first | default({}) | dict2items | selectattr('key', 'match', 'resilience_(restore_[a-z_]+|lost_region)$') | items2dict }}
  vars:
    requests: "{{ fence_marks.results | default([]) | map(attribute='stdout', default='') | select | map('from_json') }}"
