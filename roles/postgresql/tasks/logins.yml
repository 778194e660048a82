---
# Playbooks include this file on any member. Needs: __postgresql_primary_now, the primary's name. The inventory may have passwords whose
# rotation has not begun. A host can use them only if their roles exist. No password that is in use changes here.
- name: logins | Create the login roles of the inventory's password generation
  delegate_to: "{{ __postgresql_primary_now }}"
  throttle: 1
  no_log: "{{ resilience_secure_logging | bool }}"
  block:
    - name: logins | Compare the login roles with the inventory
      fraiseql.resilience.postgresql_accounts:
        roles: "{{ __postgresql_turns.present }}"
      check_mode: true
      changed_when: false
      register: __postgresql_logins

    - name: logins | Create the missing login roles
      fraiseql.resilience.postgresql_accounts:
        roles: "{{ __postgresql_turns.present | rejectattr('name', 'in', __postgresql_logins.replaced_passwords) }}"
