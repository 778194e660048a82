---
# Included on the observer, after restore/find_unfinished_restore.yml. Needs: cluster, with a primary; fence_marks; unasked, the members
# whose history is unknown. A host that loses power while it is being fenced boots with the mark, and gateways send it no client.
- name: common | unfence_primary | Let gateways use a primary that is still marked as fenced
  when: "'fenced' in fence_marks.results | default([]) | map(attribute='stdout_lines', default=[]) | flatten"
  block:
    - name: common | unfence_primary | Check that no other member can have replaced the primary
      fraiseql.resilience.require:
        that: unasked | length == 0 or leads or resilience_accept_loss | default('', true) | length > 0
        message: "{{ cluster.primary }} is marked as fenced, and {{ unasked | join(' or ') }} may have replaced it, but does not answer"
        next_step: >-
          bring {{ unasked | join(' and ') }} back, then run this command again. If a host is lost for good, accept the loss of its commits
          with -e resilience_accept_loss=<reason>
        next_variables: {}
      vars:
        leads: "{{ cluster.engine == 'patroni' and cluster.patroni.leader == cluster.primary }}"

    - name: common | unfence_primary | Remove the fence mark of the primary
      fraiseql.resilience.fencing:
        member: "{{ cluster.primary }}"
        method: host
        state: unfenced
      delegate_to: "{{ cluster.primary }}"
