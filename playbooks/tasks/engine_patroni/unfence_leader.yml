---
# Included on the observer once Patroni has promoted a member. Patroni knows nothing of the fence mark. Needs: cluster, with that primary.
- name: engine_patroni | unfence_leader | Check that no restore holds the new primary back
  ansible.builtin.import_tasks: ../restore/find_unfinished_restore.yml

- name: engine_patroni | unfence_leader | Let gateways use a primary that is still marked as fenced
  ansible.builtin.import_tasks: ../common/unfence_primary.yml
  vars:
    unasked: "{{ cluster.members | rejectattr('standing', 'in', ['primary', 'standby']) | map(attribute='name') }}"
