---
# Included on the observer. A failover cannot ask the lost primary whether its commits waited for a standby, so it reads this record.
# Needs: cluster, observers. May have: alone, the member that commits without a standby.
#
# A recovery that lets a member commit alone begins a new timeline. So an observer that missed it has an older number.
- name: commits | record_protection | Record on the observers whether the primary commits without a standby
  fraiseql.resilience.owned_files:
    files:
      - "{{ {'dest': folder ~ '/confirmed-timeline'} | combine(removed if member else {'content': cluster.timeline | string | b64encode}) }}"
      - "{{ {'dest': folder ~ '/unconfirmed'} | combine({'content': member | b64encode} if member else removed) }}"
  vars:
    folder: /var/lib/fraiseql-resilience
    member: "{{ alone | default('') or never_waits | map(attribute='name') | first | default('') }}"
    # Its region has no synchronous standby, or its protection is async.
    never_waits: >-
      {{ cluster.members | selectattr('name', '==', cluster.primary) | rejectattr('synchronous_standby_names') | rejectattr('unconfirmed')
         if cluster.engine == 'manual' else [] }}
    # Clients may be waiting, so do not try a member that is known to be lost.
    lost_hosts: >-
      {{ cluster.members | selectattr('standing', '==', 'unseen') | rejectattr('ssh_answers') | map(attribute='name')
         | difference([inventory_hostname]) }}
    removed: {state: absent}
  delegate_to: "{{ item }}"
  loop: "{{ observers | reject('in', lost_hosts) }}"
  ignore_unreachable: "{{ item != inventory_hostname }}"
  register: commits_record
  # A full disk must not stop a recovery here, unless the run itself has let a member commit alone.
  failed_when: commits_record is failed and alone | default('') | length > 0
