---
# Runs on members of an adopted cluster, before the role writes its own files.
- name: adopted_files | Record the operator's settings and rules on the member
  fraiseql.resilience.files:
    files: >-
      {{ [{'dest': '/etc/fraiseql-resilience', 'directory': true, 'mode': '0755'},
          {'dest': '/etc/fraiseql-resilience/adopted.json', 'content': __postgresql_adopted | to_nice_json, 'mode': '0600'},
          {'dest': resilience_host.postgresql.config ~ '/conf.d', 'directory': true, 'owner': 'postgres', 'group': 'postgres', 'mode': '0755'}]
         + ([{'dest': resilience_host.postgresql.config ~ '/conf.d/adopted.conf', 'template': 'adopted.conf.j2', 'owner': 'postgres', 'group': 'postgres',
              'mode': '0640'}] if 'settings' in __postgresql_adopted else []) }}
  no_log: "{{ resilience_secure_logging | bool }}"
  when: "'adopted' not in __postgresql_there.stdout_lines or 'member' not in __postgresql_there.stdout_lines"

- name: adopted_files | Install setfacl
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: [acl]
  when: __resilience_adopting

- name: adopted_files | Let the running PostgreSQL read the host's TLS key
  fraiseql.resilience.adoption:
    state: key_shared
    cluster: "{{ resilience_cluster }}"
    key: "{{ resilience_host.tls.key }}"
  notify: Reload PostgreSQL

# The operator's postgresql.conf may not read conf.d, or may set values after it.
- name: adopted_files | Make postgresql.conf read the collection's files last
  fraiseql.resilience.owned_files:
    files:
      - {dest: "{{ __postgresql_main_file }}", state: block, content: "{{ __postgresql_includes | b64encode }}"}
  vars:
    __postgresql_includes: |
      {% if not resilience_patroni_config %}
      include_if_exists = 'conf.d/replication.conf'
      include_if_exists = 'conf.d/unconfirmed.conf'
      {% endif %}
      include_if_exists = 'conf.d/resilience.conf'
  notify: Reload PostgreSQL
  when: not (ansible_check_mode and __postgresql_to_make | bool)
