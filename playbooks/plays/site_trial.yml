---
# The playbook site imports this before its first change. If the inventory has a new configuration for a running cluster, the hosts get it
# as from the playbook configure. The later plays of site then find these files in place.
- name: Find running clusters with a new configuration
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  check_mode: true
  # The later plays show the changes.
  diff: false
  vars:
    __resilience_restarts_here: false
    __resilience_planning: true
    observer: "{{ groups[resilience_observers_group] | default([]) | select('in', groups[resilience_cluster]) | first | default('') }}"
    tried: "{{ resilience_site_trial | default('') in ['', none] or resilience_site_trial | bool }}"
    asks: "{{ ansible_play_hosts_all | select('in', groups[resilience_cluster]) | first }}"
  roles:
    - {role: fraiseql.resilience.cluster, tags: [always]}
  tasks:
    - name: Check whether the cluster runs as the inventory describes it
      ansible.builtin.include_tasks:
        file: ../tasks/site_running.yml
        apply:
          delegate_to: "{{ observer }}"
          tags: [always]
      when: not ansible_check_mode and inventory_hostname == asks and observer | length > 0 and tried
      tags: [always]

    - name: Compare the files of a running cluster with the inventory
      when: hostvars[asks].site_obstacle | default('new') == ''
      block:
        - name: Find the roles that configure the host
          ansible.builtin.include_tasks: ../tasks/configure_roles.yml

        - name: Check the new files of the host's services
          ansible.builtin.include_tasks: ../tasks/configure_written.yml

- name: Begin the configuration change of a running cluster
  hosts: "{{ resilience_cluster | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  vars:
    changing: >-
      {{ ansible_play_hosts | map('extract', hostvars) | selectattr('ansible_facts.resilience_revised', 'defined')
         | map(attribute='inventory_hostname') }}
    revised: "{{ changing | map('extract', hostvars, 'resilience_cluster') | unique }}"
  tasks:
    - name: Begin the configuration change
      ansible.builtin.include_tasks: ../tasks/site_revised.yml
      when: configure_roles is defined and [inventory_hostname] == changing[:1]

- name: Change the configuration, so that the hosts undo a bad change
  ansible.builtin.import_playbook: configuration_trial.yml
  vars:
    trial_playbook: site
    trial_cluster: "{{ groups | select('match', 'resilience_revised_') | first | default('') | regex_replace('^resilience_revised_', '') }}"
