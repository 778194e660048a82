---
# Included on each host in turn: the roles of the playbook site write their configuration, and reload the services that read it.
- name: configure | write_configuration | Check the types of the roles' variables
  ansible.builtin.validate_argument_spec:
    argument_spec: "{{ options }}"
  vars:
    # Defaults are left out: they are templates that only the roles can evaluate.
    options: >-
      {%- set found = {} -%}
      {%- for role in ['cluster'] + configure_roles -%}
      {%- set specs = lookup('ansible.builtin.file', playbook_dir ~ '/../../roles/' ~ role ~ '/meta/argument_specs.yml') | from_yaml -%}
      {%- for name, option in specs.argument_specs.main.options.items() -%}
      {%- set _ = found.update({name: option | dict2items | selectattr('key', 'in', ['type', 'elements', 'choices']) | items2dict}) -%}
      {%- endfor -%}
      {%- endfor -%}
      {{ found }}

- name: configure | write_configuration | Write the configuration of the host's services
  ansible.builtin.include_role:
    name: "fraiseql.resilience.{{ part.0 }}"
    tasks_from: "{{ part.1 }}.yml"
  loop: "{{ steps }}"
  loop_control:
    loop_var: part
    label: "{{ part.0 }}: {{ part.1 }}"
  vars:
    # Roles that need other files of tasks than preflight and configure: for the plan, and for the change.
    unusual: >-
      {{ {'responder': ['configure']} if __resilience_planning | default(false)
         else {'responder': ['configure', 'run', 'check'], 'monitoring': ['preflight', 'receivers', 'configure', 'run']} }}
    steps: >-
      {%- set found = [] -%}
      {%- for role in configure_roles -%}
      {%- set _ = found.extend([role] | product(unusual[role] | default(['preflight', 'configure']))) -%}
      {%- endfor -%}
      {{ found }}

- name: configure | write_configuration | Reload services whose configuration changed
  ansible.builtin.meta: flush_handlers

# All members use these settings within seconds. The member's new files contain the same settings, so both change together.
- name: configure | write_configuration | Change Patroni's dynamic configuration in etcd
  ansible.builtin.include_role:
    name: fraiseql.resilience.patroni
    tasks_from: shared.yml
  when: "'patroni' in configure_roles"

- name: configure | write_configuration | Wait until the application is ready
  ansible.builtin.include_role:
    name: fraiseql.resilience.application
    tasks_from: check.yml
  when: not __resilience_planning | default(false) and 'application' in configure_roles

- name: configure | write_configuration | Report outdated files that only the playbook site replaces
  when: left | length > 0
  vars:
    left: >-
      {{ [__gateway_left_haproxy | default({}), __gateway_left_pgbouncer | default({}), __health_left_socket | default({}),
          __health_left_service | default({}), __health_left_program | default({})]
         | map(attribute='changed_files', default=[]) | flatten }}
  block:
    - name: configure | write_configuration | Store the outdated files in a variable
      ansible.builtin.set_fact:
        configure_left: "{{ left }}"

    - name: configure | write_configuration | Show outdated files that only the playbook site.yml replaces
      ansible.builtin.debug:
        msg: >-
          The playbook site writes these files on {{ inventory_hostname }} without an automatic undo, and restarts their services:
          {{ left | join(', ') }}
