---
# Included on all hosts at once. Needs: turn, in_use, observer, primary, is_gateway. Sets: passwords_check, for the evidence.
#
# Each host still has the files with the earlier passwords. They prove that these passwords worked before, and do not work now. A host
# without such files has no check, except the primary, where PostgreSQL itself refuses the earlier roles.
- name: rotate_passwords | try_old_passwords | Log in with the earlier passwords
  fraiseql.resilience.login_info: &earlier
    passfiles: "{{ files }}"
    servers: >-
      {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.members, name='name', host='address', port='resilience_postgresql_port')
         + (gateways if inventory_hostname == observer else []) }}
    ca: "{{ resilience_host.tls.directory }}/ca.crt"
  vars: &files
    gateways: "{{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.gateways, name='gateway {name}', host='address', port='gateway_port') }}"
    endings: >-
      {{ ['', '_a', '_b'] | reject('==', resilience_host.turn) }}
    files: >-
      {{ ['gateway', 'monitor', 'probe', 'replication'] | product(endings) | map('join') | map('regex_replace', '$', '.pgpass')
         | map('regex_replace', '^probe.pgpass$', 'pgpass') | map('regex_replace', '^', '/etc/fraiseql-resilience/') }}
  register: passwords_before

- name: rotate_passwords | try_old_passwords | Take the login right from the roles with the earlier passwords
  fraiseql.resilience.postgresql_accounts:
    roles: >-
      {%- set found = [] -%}
      {%- for role in turn.earlier | difference(in_use) -%}{%- set _ = found.append({'name': role, 'login': 'refused'}) -%}{%- endfor -%}
      {{ found }}
  when: inventory_hostname == primary

# PgBouncer before 1.20 has a list of password hashes.
- name: rotate_passwords | try_old_passwords | Remove the earlier passwords from the gateway
  ansible.builtin.include_role:
    name: fraiseql.resilience.gateway
    tasks_from: configure.yml
  vars:
    __resilience_restarts_here: false
  when: is_gateway

- name: rotate_passwords | try_old_passwords | Reload PgBouncer if its list of users changed
  ansible.builtin.meta: flush_handlers

# Standbys replay the change a moment later.
- name: rotate_passwords | try_old_passwords | Check that every server refuses the earlier passwords
  fraiseql.resilience.login_info:
    <<: *earlier
    refused_within: 30
  vars: *files
  register: passwords_after

- name: rotate_passwords | try_old_passwords | Store in a variable whether the earlier passwords are refused
  ansible.builtin.set_fact:
    passwords_check:
      name: "earlier_passwords_on_{{ inventory_hostname }}"
      verdict: "{{ 'failed' if accepted or used else 'unknown' if unclear else 'passed' }}"
      reason: >-
        {{ 'clients still log in as %s, so the earlier password stays valid. Let them log in as %s, then run this command again'
           | format(used | join(', '), used | map('extract', turn.replaced_by) | unique | join(', ')) if used
           else 'the earlier password still works: ' ~ accepted | join(', ') if accepted
           else 'it is unknown whether the earlier password still works: ' ~ unclear | join(', ') if unclear
           else 'no earlier login role may log in' if not tried
           else 'the earlier passwords on this host are refused. They worked before: ' ~ worked | join(', ') | default('none', true) }}
  vars:
    tried: "{{ passwords_after.logins | rejectattr('role', 'in', in_use) }}"
    accepted: "{{ tried | selectattr('answer', '==', 'accepted') | map(attribute='text') }}"
    unclear: "{{ tried | selectattr('answer', '==', 'unknown') | map(attribute='text') }}"
    worked: "{{ passwords_before.logins | selectattr('answer', '==', 'accepted') | map(attribute='text') }}"
    used: "{{ in_use if inventory_hostname == primary else [] }}"
  when: passwords_after.logins | length > 0 or inventory_hostname == primary

# Clients that still use an earlier password may need these files.
- name: rotate_passwords | try_old_passwords | Delete the files with the earlier passwords
  fraiseql.resilience.owned_files:
    files: >-
      {%- set found = [] -%}
      {%- for file in files -%}{%- set _ = found.append({'dest': file, 'state': 'absent'}) -%}{%- endfor -%}
      {{ found }}
  vars: *files
  when: in_use | length == 0 and (passwords_check | default({})).verdict | default('') == 'passed'
