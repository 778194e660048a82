---
# Included on the observer. A failover cannot ask the lost primary whether its commits waited for a standby, so it reads this record.
# Needs: cluster, observers. May have: alone, the member that commits without a standby.
#
# Only a recovery lets a member commit alone, and it begins a new timeline. So an observer that missed it has an older number.
- name: commits_recorded | Record on the observers whether the primary commits without a standby
  fraiseql.resilience.owned_files:
    files:
      - "{{ {'dest': folder ~ '/confirmed-timeline'} | combine(removed if member else {'content': cluster.timeline | string | b64encode}) }}"
      - "{{ {'dest': folder ~ '/unconfirmed'} | combine({'content': member | b64encode} if member else removed) }}"
  vars:
    folder: /var/lib/fraiseql-resilience
    member: "{{ alone | default('') }}"
    removed: {state: absent}
  delegate_to: "{{ item }}"
  loop: "{{ observers }}"
  ignore_unreachable: "{{ item != inventory_hostname }}"
  register: commits_record
  # An older record only prevents a fence by quorum, so a full disk must not stop a recovery here.
  failed_when: commits_record is failed and member | length > 0
