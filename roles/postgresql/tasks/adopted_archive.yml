---
# Runs on the members of a cluster that is being adopted, once the stanza exists.
- name: adopted_archive | End the use of the operator's archive_command
  ansible.builtin.set_fact:
    __postgresql_stanza_exists: true

- name: adopted_archive | Configure PostgreSQL to archive with pgBackRest
  ansible.builtin.import_tasks: configure.yml

- name: adopted_archive | Reload PostgreSQL
  fraiseql.resilience.adoption:
    state: handed_over
    cluster: "{{ resilience_cluster }}"
    member: "{{ __resilience_adoptee }}"
