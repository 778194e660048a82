---
# Changes the configuration on one host after the other. All hosts undo the change unless every check passes. Imported after the tasks of
# begin.yml. Needs: trial_playbook, configure or site; trial_cluster, the cluster's name. If the name is empty, no play has hosts.
- name: Plan the order of the hosts for the configuration change
  hosts: &observer "{{ ['resilience_observer_' ~ trial_cluster | default('')] | select('in', groups) | join | default('!all', true) }}"
  gather_facts: false
  tasks:
    - name: Record the Git commit of the inventory
      ansible.builtin.include_tasks: ../tasks/configure/record_inventory.yml

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: 15
      register: cluster

    - name: Check that the inventory names the cluster's engine
      fraiseql.resilience.require:
        that: cluster.engine == resilience_layout.engine
        message: >-
          resilience_ha_engine is {{ resilience_layout.engine }}, but the engine of {{ resilience_cluster }} is
          {{ cluster.engine }}. Only the playbook site changes the engine
        next_step: to keep the engine, set resilience_ha_engine to {{ cluster.engine }} in the inventory
        next_variables: {resilience_ha_engine: "{{ cluster.engine }}"}

    - name: Check that the cluster is healthy before its configuration changes
      fraiseql.resilience.require:
        that: cluster.verdict == 'passed' or ansible_check_mode
        message: >-
          {{ resilience_cluster }} must be healthy before its configuration changes. Found: {{ cluster.hazards | map(attribute='detail') |
          join('; ') }}
        next_playbook: "{{ cluster.hazards | map(attribute='playbook') | first | default('detect') }}"

    - name: Group the hosts in the order of the configuration change
      ansible.builtin.include_tasks: ../tasks/configure/order_hosts.yml

    - name: Start the probe clients that write to the cluster
      ansible.builtin.include_tasks: ../tasks/common/start_probe.yml
      when: not ansible_check_mode

# A file with an error is refused here, before any host has changed. Hosts whose files stay the same are left out later.
- name: Check the new configuration of all hosts
  hosts: &changed "{{ ['resilience_configured_' ~ trial_cluster | default('')] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  check_mode: true
  vars:
    __resilience_restarts_here: false
    __resilience_planning: true
    trial: &trial >-
      {{ hostvars | fraiseql.resilience.trial_state(groups['resilience_configured_' ~ resilience_cluster], ansible_play_hosts, trial_playbook) }}
    observer: "{{ resilience_layout.observer }}"
  tasks:
    - name: Find the roles that configure the host
      ansible.builtin.include_tasks: ../tasks/configure/choose_roles.yml

    - name: Check the host's new configuration without writing it
      ansible.builtin.include_tasks: ../tasks/configure/plan_change.yml

    - name: Plan the restarts that the new configuration needs
      ansible.builtin.include_tasks: ../tasks/configure/plan_restarts.yml
      when: configure_refused is not defined and 'postgresql' in configure_roles

    - name: Show what was changed by hand on the host
      ansible.builtin.include_tasks: ../tasks/configure/show_drift.yml
      when: ansible_check_mode and configure_roles | intersect(['postgresql', 'gateway']) | length > 0

    - name: Report to monitoring which hosts differ from the inventory
      ansible.builtin.include_tasks: ../tasks/configure/report_drift.yml
      run_once: true
      when: ansible_check_mode and resilience_configure_report | default(false) | bool

    - name: Check that the plan has no error
      fraiseql.resilience.require:
        that: configure_refused is not defined
        message: "{{ configure_refused | default('') }}"
      when: ansible_check_mode

    - name: Show which hosts get new files
      ansible.builtin.debug:
        msg: "{{ 'New configuration files for ' ~ differing | join(', ') if differing else 'No file that configure writes differs from the inventory' }}"
      vars:
        differing: >-
          {{ ansible_play_hosts | map('extract', hostvars) | selectattr('ansible_facts.resilience_differs') | map(attribute='inventory_hostname') }}
      register: result_lines
      run_once: true
      # A host whose plan was refused has not compared all its files.
      when: ansible_play_hosts_all | map('extract', hostvars) | selectattr('configure_refused', 'defined') | length == 0

# Members that must restart first are in the first group. With any_errors_fatal, Ansible goes on after an unreachable host, so the other
# hosts undo the change at once.
- name: Change the configuration of one host after the other
  hosts: >-
    {{ ['resilience_first_' ~ trial_cluster | default(''), 'resilience_configured_' ~ trial_cluster | default('')]
       | select('in', groups) | join(':') | default('!all', true) }}
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  vars: &run
    __resilience_restarts_here: false
    observer: "{{ resilience_layout.observer }}"
    token: "{{ hostvars[observer].resilience_probe.clock.monotonic_ns | string }}"
    # A host repeats the tasks of the plan, and then tests its services. pgBackRest alone may need 90 s for that.
    deadline: "{{ resilience_configure_deadline_seconds | default(90 + 3 * configure_plan_seconds, true) }}"
    trial: *trial
    restarts: "{{ inventory_hostname in (postgresql_restart_plan | default({})).now | default([]) }}"
  tasks:
    - name: Configure the host unless the change failed on another host
      ansible.builtin.include_tasks: ../tasks/configure/change_host.yml
      when: >-
        not ansible_check_mode and (ansible_facts.resilience_differs | default(false) or restarts) and trial.refused | length == 0

- name: Keep or undo the configuration change on all hosts
  hosts: *changed
  gather_facts: false
  vars: *run
  tasks:
    - name: Keep or undo the configuration change on the host
      ansible.builtin.include_tasks: ../tasks/configure/keep_or_undo.yml
      when: not ansible_check_mode

- name: Judge the configuration change and sign the evidence
  hosts: *observer
  gather_facts: false
  vars: *run
  tasks:
    - name: Check that no client failed, and sign the evidence of the change
      ansible.builtin.include_tasks: ../tasks/common/judge.yml
      when: not ansible_check_mode
      vars:
        outage_expected: false
        failures_allowed: "{{ hostvars[cluster.primary].configure_cut_off is defined }}"
        required_phases: []
        more_checks: >-
          {{ groups['resilience_configured_' ~ resilience_cluster] | map('extract', hostvars)
             | selectattr('configure_check', 'defined') | map(attribute='configure_check') }}
        not_tested:
          - "Settings that wait for a restart or a switchover"
          - "Other clients than the probe"

# Otherwise, the playbook site would go on, and write the configuration that the hosts have just undone.
- name: Check that the observer has judged the configuration change
  ansible.builtin.import_playbook: none_lost.yml
  vars:
    needed_hosts: "{{ groups['resilience_observer_' ~ trial_cluster | default('')] | default([]) }}"
    without_them: the configuration change is not proven good
