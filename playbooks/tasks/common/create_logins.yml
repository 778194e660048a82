---
# Included on a member before a host gets the inventory's passwords. Needs: observer, a host that has registered cluster.
- name: common | create_logins | Create the login roles that the member will use
  ansible.builtin.include_role:
    name: fraiseql.resilience.postgresql
    tasks_from: logins.yml
  vars:
    __postgresql_primary_now: "{{ hostvars[observer].cluster.primary }}"
  when: resilience_host.settings.resilience_password_generation > 1
