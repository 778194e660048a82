---
# Included on the observer before a restore. Needs: cluster. Registers: restore, the plan: which member, from where, to which target.

# Without a primary, continue the earlier restore on its member. Only that member may have the WAL of pg_receivewal.
- name: restore | plan_restore | Read which member an earlier run restored
  fraiseql.resilience.shell_info:
    cmd: |
      test -e /var/lib/fraiseql-resilience/received-wal/required.json && echo required
      grep -qs -e {{ ('"--type=%s"' | format(resilience_restore_type | default('default'))) | quote }} \
        /var/lib/fraiseql-resilience/restore.json && echo begun
      true
  delegate_to: "{{ item.name }}"
  loop: >-
    {{ cluster.members | selectattr('name', 'in', resilience_layout.members) | selectattr('ssh_answers')
       | rejectattr('region', '==', resilience_lost_region | default('')) }}
  loop_control:
    label: "{{ item.name }}"
  ignore_unreachable: true
  register: earlier
  when: cluster.primary is none

- name: restore | plan_restore | Choose the member to restore
  fraiseql.resilience.restore_plan_info:
    cluster: "{{ cluster }}"
    earlier: "{{ earlier.results | default([]) }}"
    member: "{{ resilience_restore_member | default(omit) }}"
    lost_region: "{{ resilience_lost_region | default(omit) }}"
    accept_loss: "{{ resilience_accept_loss | default(omit, true) }}"
    type: "{{ resilience_restore_type | default(omit) }}"
    target: "{{ resilience_restore_target | default(omit) }}"
    exclusive: "{{ resilience_restore_exclusive | default(omit) }}"
    timeline: "{{ resilience_restore_timeline | default(omit) }}"
    repo: "{{ resilience_restore_repo | default(omit) }}"
    set: "{{ resilience_restore_set | default(omit) }}"
    keep: "{{ resilience_restore_keep | default(omit) }}"
    reuse: "{{ resilience_restore_reuse | default(omit) }}"
  register: restore
