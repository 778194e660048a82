---
- name: configure | Read the state of PostgreSQL and Patroni on the member
  ansible.builtin.shell:
    cmd: |
      test -e {{ (resilience_host.postgresql.data ~ '/global/pg_control') | quote }} && echo data
      grep -qs 'remote_region: admitted' /etc/patroni/config.yml && echo admitted
      systemctl is-active {{ resilience_patroni_unit | quote }}
      runuser --user=postgres -- psql -XAtq --dbname='dbname=postgres options=-csearch_path=pg_catalog' \
        --port={{ resilience_postgresql_port }} --command="SELECT CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'primary' END"
      true
    chdir: /
  register: __patroni_there
  changed_when: false
  check_mode: false

- name: configure | Install the programs for switchovers and rewinds with Patroni
  fraiseql.resilience.files:
    files:
      - {dest: /usr/local/lib/fraiseql-resilience/switch_when_drained.py, program: switch_when_drained.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/pg_rewind.py, copy: pg_rewind.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/keep_rows, program: keep_rows.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/armed_state.py, copy: ../../replication/files/armed_state.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/gateway_word.py, copy: ../../replication/files/gateway_word.py, mode: "0755"}

# The start guard and the rescue of diverged rows ask other members for their history.
- name: configure | Write the password file for replication
  ansible.builtin.include_role:
    name: fraiseql.resilience.replication
    tasks_from: passfile.yml

- name: configure | Keep a former leader down if its disk is an old copy
  fraiseql.resilience.files:
    files:
      - {dest: "/etc/systemd/system/{{ resilience_patroni_unit }}.d", directory: true, mode: "0755"}
      - {dest: "/etc/systemd/system/{{ resilience_patroni_unit }}.d/resilience.conf", template: guard.conf.j2}
  notify: Reload systemd's units for Patroni
  when: not resilience_patroni_config

- name: configure | Write Patroni's configuration
  fraiseql.resilience.files:
    files:
      - dest: /etc/patroni/config.yml
        # to_nice_yaml alone would write a value with the tag !vault in its encrypted form.
        content: "{{ __patroni_own | to_json | from_json | to_nice_yaml(indent=2, sort_keys=false) }}"
        group: postgres
        mode: "0640"
      - dest: /etc/fraiseql-resilience/patroni.authorization
        content: "Basic {{ ('%(username)s:%(password)s' % __patroni_own.restapi.authentication) | b64encode }}"
        group: postgres
        mode: "0640"
  notify: Reload Patroni
  no_log: "{{ resilience_secure_logging | bool }}"
  when: not resilience_patroni_config

- name: configure | Add the collection's settings to the configuration of an adopted Patroni
  ansible.builtin.include_tasks:
    file: adopted.yml
    apply:
      tags: [patroni_configure]
  when: resilience_patroni_config | length > 0
