---
# Included on the observer if no member is primary. Starts the stopped primary with the highest timeline. Its start guard refuses if
# another host knows a newer one. Needs: split, given_up.
- name: newest_started | Read the data of the stopped members
  fraiseql.resilience.member_info:
  delegate_to: "{{ item }}"
  loop: "{{ split.members | selectattr('standing', '==', 'refused') | map(attribute='name') | reject('==', given_up) }}"
  ignore_unreachable: true
  register: stopped

- name: newest_started | Start the stopped primary with the newest history
  vars:
    # A fenced member may only return in place of a named one.
    newest: >-
      {{ stopped.results | selectattr('control.timeline', 'defined') | selectattr('signals', '==', [])
         | selectattr('left_over.fenced', 'in', [false, given_up | length > 0]) | sort(attribute='control.timeline') | last | default({}) }}
    silent: "{{ split.members | selectattr('standing', '==', 'unseen') | map(attribute='name') | reject('==', given_up) }}"
  block:
    - name: newest_started | Check that the member with the newest history can start
      fraiseql.resilience.require:
        that: newest | length > 0
        message: No member is primary, and no host that answers has the data of a stopped primary
        next_step: >-
          {{ 'switch ' ~ silent | join(' and ') ~ ' on, then run this command again. If the last primary is lost for good, ' if silent else ''
          }}run the playbook failover, which promotes the standby with the newest history
        next_playbook: failover
        next_variables: "{{ {'resilience_lost_primary': silent | first | default(given_up or none)} }}"
        changed: true

    - name: newest_started | Allow PostgreSQL to start on the member
      fraiseql.resilience.fencing:
        member: "{{ newest.name }}"
        method: host
        state: unfenced
      delegate_to: "{{ newest.name }}"

    - name: newest_started | Start PostgreSQL on the member with the newest history
      fraiseql.resilience.units:
        names: ["{{ newest.unit.name }}"]
      delegate_to: "{{ newest.name }}"
