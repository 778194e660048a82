---
# Included on all hosts of a cluster that is being adopted, when PostgreSQL and pgBackRest are configured.
- name: site | hand_over | Let the collection's files decide instead of Patroni's settings
  ansible.builtin.include_role:
    name: fraiseql.resilience.patroni
    tasks_from: handover.yml
  when: inventory_hostname in __resilience_adoption.members and resilience_layout.engine == 'patroni'

- name: site | hand_over | Restart members whose settings prevent replication or backups
  ansible.builtin.include_role:
    name: fraiseql.resilience.postgresql
    tasks_from: adopted_restarts.yml
  when: inventory_hostname in __resilience_adoption.members

- name: site | hand_over | Connect the standbys with the collection's role, names and slots
  ansible.builtin.include_role:
    name: fraiseql.resilience.replication
    tasks_from: handover.yml
  when: inventory_hostname in __resilience_adoption.members and resilience_layout.engine == 'manual'

- name: site | hand_over | Create the stanza in each repository
  ansible.builtin.include_role:
    name: fraiseql.resilience.pgbackrest
    tasks_from: stanza.yml
  vars:
    __resilience_unarchived: true
  when: inventory_hostname == (resilience_layout.repository_host or __resilience_adoption.primary)

- name: site | hand_over | Archive WAL with the collection's archive_command
  ansible.builtin.include_role:
    name: fraiseql.resilience.postgresql
    tasks_from: adopted_archive.yml
  when: inventory_hostname in __resilience_adoption.members
