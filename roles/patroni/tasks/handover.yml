---
# Runs on the members of a cluster that is being adopted. Afterwards, Patroni no longer overrides pg_hba.conf and the collection's settings.
- name: handover | Configure Patroni on the member
  ansible.builtin.import_tasks: configure.yml

- name: handover | Reload Patroni on the member
  ansible.builtin.systemd_service:
    name: "{{ resilience_patroni_unit }}"
    state: reloaded

- name: handover | Write Patroni's dynamic configuration
  fraiseql.resilience.patroni:
    state: configured
    config: "{{ __patroni_shared }}"
  when: "'primary' in __patroni_there.stdout_lines"

- name: handover | Wait until Patroni has removed its values of the collection's settings
  fraiseql.resilience.adoption:
    state: yielded
    cluster: "{{ resilience_cluster }}"
    member: "{{ __resilience_adoptee }}"
