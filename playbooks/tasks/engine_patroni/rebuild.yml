---
# Included on a member that does not stream, if Patroni manages the cluster. Needs: observer.
- name: engine_patroni | rebuild | Rebuild the member with Patroni unless its host is the cause
  fraiseql.resilience.patroni:
    state: reinitialized
    keep: "{{ resilience_rejoin_keep | default(true) | bool }}"

- name: engine_patroni | rebuild | Wait until the rebuilt member streams
  fraiseql.resilience.cluster_info:
    without: "{{ hostvars[observer].returning | reject('==', inventory_hostname) }}"
    counted: [member_refused, member_starting, member_unseen, standby_not_streaming]
    healthy_within: "{{ resilience_redundancy_timeout_seconds | default(120) }}"
  delegate_to: "{{ observer }}"
  register: rebuilt

- name: engine_patroni | rebuild | Check that the rebuilt member streams
  fraiseql.resilience.require:
    that: rebuilt.verdict == 'passed'
    message: >-
      Patroni rebuilds {{ inventory_hostname }}, but it does not stream yet, so no other member is rebuilt:
      {{ rebuilt.hazards | map(attribute='detail') | join('; ') }}
    next_playbook: detect
    changed: true
