---
# Included on all hosts of a cluster that is being adopted, when they are set up.
- name: site | end_adoption | Make commits wait for the standbys that the inventory names
  ansible.builtin.include_role:
    name: fraiseql.resilience.replication
    tasks_from: handover_ended.yml
  when: inventory_hostname == __resilience_adoption.primary and resilience_layout.engine == 'manual'

- name: site | end_adoption | Free the WAL of the slots that the standbys used before
  fraiseql.resilience.adoption:
    state: released
    cluster: "{{ resilience_cluster }}"
  when: inventory_hostname in __resilience_adoption.members

- name: site | end_adoption | Record that the adoption is complete
  fraiseql.resilience.adoption:
    state: complete
    cluster: "{{ resilience_cluster }}"
  when:
    - __resilience_found is not skipped
    - not hostvars[__resilience_adoption.primary].__postgresql_unarchived | default(false)
    # The playbook site may have lost a host on the way.
    - groups[resilience_cluster] | difference(ansible_play_hosts) | length == 0

- name: site | end_adoption | Show that the cluster has no backups until the primary restarts
  ansible.builtin.debug:
    msg:
      - >-
        {{ resilience_cluster }} has NO BACKUPS yet, because archive_mode is off until {{ inventory_hostname }} restarts. Next: restart the
        members, and complete the adoption. Clients cannot write for about {{ __resilience_adoption.restart_seconds }} s:
      - >-
        {{ lookup('fraiseql.resilience.next_command', 'site',
                  given={'postgresql_restart_allowed': true, 'postgresql_restart_primary_allowed': true}) }}
  register: result_lines
  when: inventory_hostname == __resilience_adoption.primary and __postgresql_unarchived | default(false)
