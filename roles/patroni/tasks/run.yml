---
- name: run | Reload Patroni if its configuration changed
  ansible.builtin.meta: flush_handlers

# A running PostgreSQL continues to run. Patroni takes it over without a restart.
- name: run | Stop systemd from starting PostgreSQL
  ansible.builtin.systemd_service:
    name: "{{ resilience_host.postgresql.unit }}"
    enabled: false
    masked: true
  # An adopted member keeps its units.
  when: not resilience_patroni_config or 'data' not in __patroni_there.stdout_lines

- name: run | Save diverged rows before Patroni rewinds the member
  when: not resilience_patroni_config
  block:
    - name: run | Write the units that save diverged rows
      fraiseql.resilience.files:
        files:
          - {dest: /etc/systemd/system/resilience-keep-rows.socket, template: resilience-keep-rows.socket.j2}
          - {dest: /etc/systemd/system/resilience-keep-rows@.service, template: resilience-keep-rows@.service.j2}

    - name: run | Listen for Patroni's requests to save diverged rows
      fraiseql.resilience.units:
        names: [resilience-keep-rows.socket]

# The primary comes first: Patroni makes a running primary the leader.
- name: run | Start and enable Patroni on the primary
  fraiseql.resilience.units:
    names: ["{{ resilience_patroni_unit }}"]
  when: "'primary' in __patroni_there.stdout_lines"

- name: run | Write Patroni's dynamic configuration
  fraiseql.resilience.patroni:
    state: configured
    config: "{{ __patroni_shared }}"
  # In check mode, an adoption has not written the member's descriptor yet. Its plan names the changes.
  when: "'primary' in __patroni_there.stdout_lines and not (ansible_check_mode and __resilience_adopting)"

- name: run | Start and enable Patroni on the standbys
  fraiseql.resilience.units:
    names: ["{{ resilience_patroni_unit }}"]

# Patroni now manages these settings. If the file stayed, two programs would set them.
- name: run | Remove replication settings that Patroni replaces
  fraiseql.resilience.owned_files:
    files:
      - {dest: "{{ resilience_host.postgresql.config }}/conf.d/replication.conf", state: absent}
      - {dest: "{{ resilience_host.postgresql.config }}/conf.d/unconfirmed.conf", state: absent}
  notify: Reload Patroni
