---
# Included on each host in check mode. Needs: observer. Names what the alerts FileChanged and SettingUnused report, from the same checks.
- name: configure | show_drift | Read the host's check results from its health agent
  ansible.builtin.uri:
    url: "{{ resilience_host.agent }}/healthz"
    # Without an answer, the status is -1. The plan is useful without the agent, too.
    status_code: [200, 503, -1]
    return_content: true
    timeout: 5
    use_proxy: false
  delegate_to: "{{ observer }}"
  check_mode: false
  register: configure_agent

- name: configure | show_drift | Show settings and files that were changed by hand
  ansible.builtin.debug:
    msg: "Changed by hand on {{ inventory_hostname }}: {{ drift | join('; ') | default('nothing', true) }}"
  vars:
    components: "{{ (configure_agent.content | default('{}', true) | from_json).components | default({}) }}"
    drift: >-
      {{ components | dict2items | selectattr('key', 'in', ['configuration', 'files', 'pgbouncer_settings'])
         | rejectattr('value.own', '==', 'pass') | map(attribute='value.reason')
         if 'files' in components else ['unknown, because the health agent does not report it'] }}

- name: configure | show_drift | Read the settings of PostgreSQL that are not in the inventory
  fraiseql.resilience.configuration:
    state: listed
  register: configure_listed
  # The plan is useful without a running server, too.
  failed_when: false
  when: "'postgresql' in configure_roles"

- name: configure | show_drift | Show the settings of PostgreSQL that are not in the inventory
  ansible.builtin.debug:
    msg: >-
      Settings on {{ inventory_hostname }} that are not in the inventory:
      {{ configure_listed.unexpected | default(['unknown, because PostgreSQL does not answer']) | join('; ') | default('none', true) }}
  when: "'postgresql' in configure_roles"
