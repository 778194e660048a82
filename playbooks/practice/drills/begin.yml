---
# The first tasks of every drill: create signed evidence, check that the cluster is healthy, and start clients that write.
- name: Check that the drill is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: drill

- name: Find out whether the hosts belong to a lab
  hosts: "{{ resilience_cluster }}"
  gather_facts: false
  # A later task names each host that is down, and what to do about it.
  ignore_unreachable: true
  tasks:
    - name: Read the marks of a lab and of other drills on the host
      fraiseql.resilience.shell_info:
        cmd: |
          echo answers
          test ! -e /etc/lab-host/ssh_host_ed25519_key || echo lab
          test ! -e /var/lib/fraiseql-resilience-drill || echo drill
          test ! -x /usr/sbin/nft || echo nft
          test -z "$(ls /var/lib/resilience-faults 2>/dev/null)" || echo faults
      register: drill_marks

    - name: Store in a variable what the hosts have answered
      ansible.builtin.set_fact:
        drill_hosts: "{{ dict(ansible_play_hosts_all | zip(answers)) }}"
        in_lab: "{{ answers | select | reject('contains', 'lab') | list | length == 0 }}"
      vars:
        answers: "{{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='drill_marks.stdout_lines', default=[]) }}"
      run_once: true
      delegate_to: localhost
      delegate_facts: true

- name: Read whether a cluster outside a lab can be recovered
  hosts: >-
    {{ [] if hostvars.localhost.in_lab | default(true)
       else hostvars.localhost.resilience_layout.observers + hostvars.localhost.resilience_layout.backup_hosts }}
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Read the cluster's status
      ansible.builtin.import_tasks: ../../tasks/status/read_status.yml

- name: Check that the cluster is healthy, and start the probe clients
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: End the faults that an earlier drill has left in a lab
      ansible.builtin.include_tasks: ../tasks/end_faults.yml
      vars:
        faulty: "{{ hostvars.localhost.drill_hosts | dict2items | selectattr('value', 'contains', 'faults') | map(attribute='key') }}"
      when: hostvars.localhost.in_lab and faulty | length > 0

    - name: Prepare storage that the drill can freeze or fill
      ansible.builtin.include_tasks: ../tasks/prepare_storage.yml
      when:
        - hostvars.localhost.in_lab and not ansible_check_mode
        - resilience_scenario == 'primary_unresponsive'
        - resilience_drill_primary_fault | default('') in ['storage_frozen', 'storage_full']

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        # Repeat the check: a member that answers slowly once is not a fault.
        healthy_within: 30
      register: cluster

    - name: Check that the cluster is healthy before the drill
      fraiseql.resilience.require:
        that: cluster.verdict == 'passed'
        message: >-
          A drill needs a healthy cluster. Found: {{ cluster.hazards | map(attribute='detail') | join('; ') }}
        next_step: repair the cluster with the command below, then run the drill again
        next_playbook: "{{ cluster.hazards | map(attribute='playbook') | first | default('detect') }}"

    - name: Check that the failover engine supports the scenario
      fraiseql.resilience.require:
        that: cluster.engine in drill_engines | default([cluster.engine], true)
        message: The scenario {{ resilience_scenario }} cannot be drilled with the failover engine {{ cluster.engine }}
        next_step: to drill it in a lab, run make lab-down, and then make drill with ENGINE={{ drill_engines | default([]) | first | default('') }}

    - name: Read the status and the incidents of a cluster outside a lab
      when: not hostvars.localhost.in_lab
      block:
        - name: Judge the cluster's status
          ansible.builtin.include_tasks: ../../tasks/status/judge_status.yml
          vars:
            status_shown: false

        - name: Find the open incidents
          ansible.builtin.include_tasks: ../tasks/open_incidents.yml

    - name: Check that this drill may run now, and plan its fault
      fraiseql.resilience.drill_plan_info:
        scenario: "{{ resilience_scenario }}"
        options: "{{ dict(names | map('replace', 'resilience_drill_', '') | zip(query('ansible.builtin.vars', *names))) }}"
        allowed: "{{ resilience_drills | default(omit) }}"
        layout: "{{ resilience_layout }}"
        cluster: "{{ cluster }}"
        hosts: "{{ hostvars.localhost.drill_hosts }}"
        fenceable: >-
          {{ resilience_layout.members | map('extract', hostvars) | selectattr('resilience_fence_agent.path', 'defined')
             | map(attribute='inventory_hostname') }}
        status: "{{ ready.status | default(omit) }}"
        incidents: "{{ incidents.open | default(omit) }}"
      vars:
        names: "{{ query('ansible.builtin.varnames', '^resilience_drill_') }}"
      register: drill_plan

    - name: Show the plan of the drill
      ansible.builtin.debug:
        msg: "{{ drill_plan.lines }}"
      register: result_lines
      when: ansible_check_mode

    - name: Record the drill, and mark its alerts
      ansible.builtin.include_tasks: ../tasks/begin_record.yml
      when: not (ansible_check_mode or drill_plan.in_lab)

    - name: End here unless clients must write during a fault
      ansible.builtin.meta: end_play
      when: ansible_check_mode or resilience_scenario == 'spare_restore'

    - name: Start the probe clients that write to the cluster
      ansible.builtin.include_tasks: ../../tasks/common/start_probe.yml
      vars:
        patience_seconds: "{{ drill_patience_seconds | default(3) }}"

    - name: Let the probe clients write for some seconds before the fault
      ansible.builtin.wait_for:
        timeout: "{{ resilience_drill_steady_seconds | default(3) | int }}"
      delegate_to: localhost
      vars:
        ansible_become: false
