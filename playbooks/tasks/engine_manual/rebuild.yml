---
# Included on a member that does not stream. Restores it if its data are the cause. Its own rows are saved already. Needs: observer, back.
- name: engine_manual | rebuild | Show why the member needs a restore
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} is restored: {{ back.tried | last | default(back.reason) }}"
  when: back.deferred | default(false)

- name: engine_manual | rebuild | Restore the member, and wait until it streams
  fraiseql.resilience.rejoin:
    primary: "{{ hostvars[observer].cluster.primary }}"
    user: "{{ resilience_replication_user | default(omit) }}"
    accept_loss: "{{ hostvars[observer].resilience_accept_loss | default(omit, true) }}"
    restore: now
  when: back.deferred | default(false)
