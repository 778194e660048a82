---
# Included on the observer once the restored member is primary, if the repository host is new. Needs: restore, repository.
- name: restore | start_repository | Configure repository 1 again if its host is a member
  fraiseql.resilience.pgbackrest_repository:
    stanza: "{{ resilience_layout.stanza }}"
    repo: 1
    state: present
    empty: true
  delegate_to: "{{ repository }}"
  when: repository in resilience_layout.members

- name: restore | start_repository | Create the stanza in repository 1
  fraiseql.resilience.pgbackrest_stanza:
    stanza: "{{ resilience_layout.stanza }}"
    check: false
  delegate_to: "{{ repository }}"

- name: restore | start_repository | Let the members archive to repository 1
  fraiseql.resilience.pgbackrest_repository:
    stanza: "{{ resilience_layout.stanza }}"
    repo: 1
    state: present
    refill: "{{ item == restore.member }}"
    refill_from: "{{ resilience_layout.repos }}"
  delegate_to: "{{ item }}"
  loop: "{{ ([restore.member] + restore.members) | unique }}"
