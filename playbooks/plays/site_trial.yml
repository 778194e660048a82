---
# The playbook site imports this before its first change. If the inventory has a new configuration for a running cluster, the hosts get it
# as from the playbook configure. The later plays of site then find these files in place.
- name: Find running clusters with a new configuration
  hosts: "{{ hostvars.localhost.site_plan.any | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  check_mode: true
  # The later plays show the changes.
  diff: false
  vars:
    __resilience_restarts_here: false
    __resilience_planning: true
    observer: "{{ resilience_layout.observer }}"
    asks: "{{ ansible_play_hosts_all | select('in', groups[resilience_cluster]) | first }}"
    ruled_out: >-
      {{ 'resilience_site_trial is false' if resilience_site_trial | default('') not in ['', none] and not resilience_site_trial | bool
         else 'this run selects tasks by their tags' if 'all' not in ansible_run_tags or 'upkeep' in ansible_skip_tags
         else 'the cluster is being adopted' if __resilience_adopting
         else 'the cluster has no observer' if not observer else '' }}
    obstacle: "{{ ruled_out or hostvars[asks].site_obstacle | default(observer ~ ' shows no record of a complete setup') }}"
  roles:
    - {role: fraiseql.resilience.cluster, tags: [always]}
  tasks:
    - name: Check whether the cluster runs as the inventory describes it
      ansible.builtin.include_tasks:
        file: ../tasks/site/check_running.yml
        apply:
          delegate_to: "{{ observer }}"
      when: not ansible_check_mode and inventory_hostname == asks and ruled_out | length == 0

    - name: Warn that the hosts cannot undo a bad change
      ansible.builtin.debug:
        msg: "This run changes {{ resilience_cluster }} without automatic undo, approval and evidence, because {{ obstacle }}"
      vars:
        known: >-
          {{ ansible_play_hosts | select('in', groups[resilience_cluster]) | map('extract', hostvars)
             | map(attribute='__resilience_known.stdout', default='') | join }}
      when: not ansible_check_mode and inventory_hostname == asks and obstacle | length > 0 and 'cluster' in known
      tags: [always]

    - name: Compare the files of a running cluster with the inventory
      when: obstacle | length == 0
      block:
        - name: Find the roles that configure the host
          ansible.builtin.include_tasks: ../tasks/configure/choose_roles.yml
          vars:
            among: "{{ site_roles }}"

        - name: Check the new files of the host's services
          ansible.builtin.include_tasks: ../tasks/configure/write_configuration.yml

        - name: Store in a variable which files get a new content
          ansible.builtin.set_fact:
            site_revised: "{{ ansible_facts.resilience_revised | difference(configure_left | default([])) }}"

- name: Begin the configuration change of a running cluster
  hosts: "{{ hostvars.localhost.site_plan.any | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    changing: >-
      {{ ansible_play_hosts | map('extract', hostvars) | selectattr('site_revised', 'defined') | selectattr('site_revised')
         | map(attribute='inventory_hostname') }}
    revised: "{{ changing | map('extract', hostvars, 'resilience_cluster') | unique }}"
  tasks:
    - name: Begin the configuration change
      ansible.builtin.include_tasks: ../tasks/site/group_changed_hosts.yml
      when: inventory_hostname in changing[:1]

- name: Change the configuration, so that the hosts undo a bad change
  ansible.builtin.import_playbook: configuration_trial.yml
  vars:
    trial_playbook: site
    trial_cluster: "{{ groups | select('match', 'resilience_revised_') | first | default('') | regex_replace('^resilience_revised_', '') }}"
