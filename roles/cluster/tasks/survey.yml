---
# Runs before the first change on any host. The playbook site surveys once for all roles of the host; a role that runs alone
# surveys for itself.
- name: survey | Check that the setup replaces no files of other software
  fraiseql.resilience.host_survey: &survey
    host: "{{ inventory_hostname }}"
    cluster: "{{ resilience_cluster }}"
    root: "{{ __resilience_root }}"
    places: "{{ __resilience_surveying | select('in', __resilience_places) | map('extract', __resilience_places) | flatten }}"
    ports: "{{ __resilience_surveying | select('in', __resilience_ports) | map('extract', __resilience_ports) | flatten }}"
    server: "{{ __resilience_server or omit }}"
    repository: "{{ resilience_host.settings.pgbackrest_repo1_path
      if 'pgbackrest' in __resilience_surveying and 'repositories' in resilience_host.functions else omit }}"
    neighbours: "{{ resilience_neighbours }}"
    adopted: "{{ __resilience_found.host.places | default([]) if __resilience_adopting else [] }}"
  register: __resilience_survey
  any_errors_fatal: true

- name: survey | Record which files the setup creates
  fraiseql.resilience.host_survey:
    <<: *survey
    state: claimed
  when: __resilience_survey.unclaimed | length > 0 and not ansible_check_mode

- name: survey | Store in a variable that the host was checked for other software
  ansible.builtin.set_fact:
    __resilience_surveyed: "{{ __resilience_surveyed | default([]) | union(__resilience_surveying) }}"
