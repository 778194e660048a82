---
- name: handover_settings | Configure replication on the member
  ansible.builtin.import_tasks: configure.yml

- name: handover_settings | Reset values of ALTER SYSTEM that override the collection's files, and reload
  fraiseql.resilience.adoption:
    state: handed_over
    cluster: "{{ resilience_cluster }}"
    member: "{{ __resilience_adoptee }}"
