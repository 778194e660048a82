---
# Promote a standby in another region, as a person may do by mistake. Then two members accept writes.
- name: "Inject the fault: promote a standby while the primary still runs"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Promote a standby beside the primary to inject the fault
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: split_brain
        host: "{{ standby }}"
        detail: "{{ standby }} is promoted beside {{ cluster.primary }}"
        made: "{{ psql }} --command='SELECT pg_promote(true, 30)'"
        # A promotion cannot be undone. So stop this primary if no standby follows it.
        undone: |
          said=$({{ psql }} --command='SELECT pg_is_in_recovery() OR EXISTS (SELECT FROM pg_stat_replication)') || said=t
          [ "$said" = t ] || systemctl stop "$(jq --raw-output .unit /etc/fraiseql-resilience/member.json)"
        region: "{{ (cluster.members | selectattr('name', '==', cluster.primary) | first).region }}"
        standby: >-
          {{ (cluster.members | selectattr('region', '==', region) | rejectattr('name', '==', cluster.primary)
              + cluster.members | rejectattr('region', '==', region)) | map(attribute='name') | last }}

    # The promoted standby is alone in its region and acknowledges commits by itself. So the drill must name the primary to fence.
    - name: Store in a variable which member was promoted
      ansible.builtin.set_fact:
        resilience_lost_primary: "{{ (injected | last).host }}"
