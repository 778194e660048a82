---
# Change the configuration of a cluster. If a check fails, every host returns to its old configuration.
#
#   ansible-playbook fraiseql.resilience.configure -e resilience_cluster=orders --check --diff               # the plan, and the drift
#   ansible-playbook fraiseql.resilience.configure -e resilience_cluster=orders -e resilience_confirm=orders
#
# With --check -e resilience_configure_report=true, an alert names the hosts that differ from the inventory.
#
# With -e postgresql_restart_allowed=true, members also restart if their new settings need it: first the standbys, one after the other, then
# the primary through a switchover.
#
# Each host keeps its old files until the checks have passed on all hosts. If a check fails, or if the run or the control node stops, the
# hosts restore their old files after resilience_configure_deadline_seconds at the latest.
- name: Check that the configuration change is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: configure

- name: Plan the order of the hosts for the configuration change
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Record the Git commit of the inventory
      ansible.builtin.include_tasks: tasks/inventory_committed.yml

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: 15
      register: cluster

    - name: Check that the inventory names the cluster's engine
      fraiseql.resilience.require:
        that: cluster.engine == resilience_ha_engine | default('manual')
        message: >-
          resilience_ha_engine is {{ resilience_ha_engine | default('manual') }}, but the engine of {{ resilience_cluster }} is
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
      ansible.builtin.include_tasks: tasks/configure_ordered.yml

    - name: Start the probe clients that write to the cluster
      ansible.builtin.include_tasks: tasks/clients_watched.yml
      when: not ansible_check_mode

# A file with an error is refused here, before any host has changed. Hosts whose files stay the same are left out later.
- name: Check the new configuration of all hosts
  hosts: &changed "{{ ['resilience_configured_' ~ resilience_cluster | default('')] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  check_mode: true
  vars:
    <<: &host
      __resilience_restarts_here: false
      is_member: "{{ inventory_hostname in groups['resilience_members_' ~ resilience_cluster] }}"
      has_patroni: "{{ resilience_ha_engine | default('manual') == 'patroni' }}"
      runs_application: "{{ inventory_hostname in groups['resilience_applications_' ~ resilience_cluster] | default([]) }}"
      has_agent: >-
        {{ inventory_hostname in groups['resilience_members_' ~ resilience_cluster]
           + groups['resilience_gateways_' ~ resilience_cluster] | default([]) }}
    __resilience_planning: true
    observer: "{{ groups['resilience_observer_' ~ resilience_cluster] | first }}"
  tasks:
    - name: Check the host's new configuration without writing it
      ansible.builtin.include_tasks: tasks/configure_planned.yml

    - name: Plan the restarts that the new configuration needs
      ansible.builtin.include_tasks: tasks/configure_restarts.yml
      when: is_member and configure_refused is not defined

    - name: Show what was changed by hand on the host
      ansible.builtin.include_tasks: tasks/configure_drift.yml
      when: ansible_check_mode and has_agent

    - name: Report to monitoring which hosts differ from the inventory
      ansible.builtin.include_tasks: tasks/configure_reported.yml
      run_once: true
      when: ansible_check_mode and resilience_configure_report | default(false) | bool

    - name: Check that the plan has no error
      fraiseql.resilience.require:
        that: configure_refused is not defined
        message: "{{ configure_refused | default('') | regex_replace(' Nothing was changed[.]$', '') }}"
      when: ansible_check_mode

# Members that must restart first are in the first group.
- name: Change the configuration of one host after the other
  hosts: >-
    {{ ['resilience_first_' ~ resilience_cluster | default(''), 'resilience_configured_' ~ resilience_cluster | default('')]
       | select('in', groups) | join(':') | default('!all', true) }}
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  vars: &run
    <<: *host
    observer: "{{ groups['resilience_observer_' ~ resilience_cluster] | first }}"
    token: "{{ hostvars.localhost.resilience_evidence.opened_ns | string }}"
    deadline: "{{ resilience_configure_deadline_seconds | default(180) }}"
    refusals: >-
      {{ groups['resilience_configured_' ~ resilience_cluster] | map('extract', hostvars) | selectattr('configure_refused', 'defined')
         | map(attribute='configure_refused') }}
    lost: "{{ groups['resilience_configured_' ~ resilience_cluster] | difference(ansible_play_hosts) }}"
    restarts: "{{ inventory_hostname in (postgresql_restart_plan | default({})).now | default([]) }}"
  tasks:
    - name: Configure the host unless the change failed on another host
      ansible.builtin.include_tasks: tasks/configure_host.yml
      when: >-
        not ansible_check_mode and (ansible_facts.resilience_differs | default(false) or restarts) and (refusals + lost) | length == 0

- name: Keep or undo the configuration change on all hosts
  hosts: *changed
  gather_facts: false
  vars: *run
  tasks:
    - name: Keep or undo the configuration change on the host
      ansible.builtin.include_tasks: tasks/configure_ended.yml
      vars:
        refused: "{{ refusals + lost | map('regex_replace', '$', ' does not answer') }}"
      when: not ansible_check_mode

- name: Judge the configuration change and sign the evidence
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars: *run
  tasks:
    - name: Check that no client failed, and sign the evidence of the change
      ansible.builtin.include_tasks: tasks/judged.yml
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

    # With approvals, the switchover needs one of its own. Then the last play names its command.
    - name: Decide whether the primary restarts through a switchover
      ansible.builtin.add_host:
        name: "{{ cluster.primary }}"
        groups: "resilience_switched_{{ resilience_cluster }}"
      changed_when: false
      when:
        - not ansible_check_mode
        - hostvars[cluster.primary].postgresql_restart_plan.switches | default(false)
        # The plan compares texts. If the primary got new files, PostgreSQL has said whether it needs a restart.
        - (hostvars[cluster.primary].configure_held | default({})).waiting | default(['planned']) | length > 0
        - resilience_approval_mode | default('none') == 'none'

# All hosts keep their new files by now. With its old files, the old primary could not follow the new one.
- name: Restart the primary as a standby through a switchover
  ansible.builtin.import_playbook: switchover.yml
  when: "'resilience_switched_' ~ resilience_cluster in groups"

- name: Report members whose settings wait for a restart
  hosts: "resilience_members_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Show which members must restart PostgreSQL, and the next command
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: restarts.yml
      vars:
        postgresql_restart_allowed: false
        __postgresql_restart_playbook: configure
      when: not ansible_check_mode
