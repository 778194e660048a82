---
# Included on a missing member. Rewinds it if its history diverged, and makes it follow the primary. Needs: observer, setup_marks,
# new_host. Registers: back.
- name: engine_manual | rejoin_member | Rewind the member if necessary, and let it follow the primary
  fraiseql.resilience.rejoin:
    primary: "{{ hostvars[observer].cluster.primary }}"
    user: "{{ resilience_replication_user | default(omit) }}"
    keep_diverged: "{{ resilience_rejoin_keep | default(true) | bool }}"
    accept_loss: "{{ hostvars[observer].resilience_accept_loss | default(omit, true) }}"
    # A later play restores one member after the other. A new host is no standby yet.
    restore: "{{ 'if_needed' if new_host else 'deferred' }}"
  register: back
  changed_when: back is changed and not ansible_check_mode

- name: engine_manual | rejoin_member | Show how the member would rejoin
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }}: {{ back.method }}, since {{ back.reason }}"
  register: result_lines
  when: ansible_check_mode

- name: engine_manual | rejoin_member | End the rejoin here in check mode
  ansible.builtin.meta: end_play
  when: ansible_check_mode

# The run may fail before it judges these rows.
- name: engine_manual | rejoin_member | Show the rows that only this member had
  ansible.builtin.debug:
    msg: "{{ back.kept_rows }} rows of {{ back.kept_transactions }} transactions that only {{ inventory_hostname }} had are in {{ back.kept }}"
  when: back.kept_transactions | default(0) > 0 and back.kept is not none

- name: engine_manual | rejoin_member | Leave a member that needs a restore to a later play
  ansible.builtin.meta: end_host
  when: back.deferred | default(false)

- name: engine_manual | rejoin_member | Allow PostgreSQL to start on the member
  fraiseql.resilience.fencing:
    member: "{{ inventory_hostname }}"
    method: host
    state: unfenced
  when: "'descriptor' in setup_marks.stdout_lines"

# Do this before PostgreSQL can start in another way, so that this member can only start as a standby.
- name: engine_manual | rejoin_member | Start PostgreSQL on the member as a standby
  fraiseql.resilience.demotion:
    state: standby
  when: back.method != 'build'

- name: engine_manual | rejoin_member | Create the login roles that the member will use
  ansible.builtin.include_tasks: ../common/create_logins.yml
  when: new_host or back.method == 'build'

- name: engine_manual | rejoin_member | Mark the new member's setup as incomplete
  ansible.builtin.include_tasks: ../new_host/mark_incomplete.yml
  when: new_host

# The inventory may have an encryption key that the repositories do not use yet. So a known host keeps its pgBackRest.
- name: engine_manual | rejoin_member | Set up the member and restore missing data
  ansible.builtin.include_role:
    name: "fraiseql.resilience.{{ part }}"
  loop: [postgresql, pgbackrest, replication, health]
  loop_control:
    loop_var: part
  when: new_host or (back.method == 'build' and part != 'pgbackrest')
