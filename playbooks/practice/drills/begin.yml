---
# The first tasks of every drill: create signed evidence, check that the cluster is healthy, and start clients that write.
- name: Check that the drill is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: drill

- name: End the faults that an earlier drill injected
  hosts: "{{ resilience_cluster }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # A later task names each host that is down, and what to do about it.
    - name: End faults of an earlier drill on the host
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: faults_ended.yml
        apply:
          ignore_unreachable: true
          # Without this, a host that cannot be reached ends the play, even with ignore_errors.
          any_errors_fatal: false

    - name: Check that all faults of earlier drills have ended
      fraiseql.resilience.require:
        that: left | length == 0
        message: >-
          A fault that an earlier drill injected on {{ left | join(', ') }} could not be ended. The errors of these hosts are shown above
        next_step: repair these hosts (in a lab, run make lab-down and make site), then run the drill again
        changed: true
      run_once: true
      vars:
        left: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) }}"

- name: Check that the cluster is healthy, and start the probe clients
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Prepare storage that the drill can freeze or fill
      ansible.builtin.include_tasks: ../tasks/prepare_storage.yml
      when:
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
        that: cluster.engine in drill_engines | default(['manual'] + (['patroni'] if resilience_scenario in possible else []))
        message: >-
          The scenario {{ resilience_scenario }} cannot be drilled with the failover engine {{ cluster.engine }}. Possible:
          {{ possible | join(', ') }}, and the scenarios of runbooks that support this engine
      vars:
        possible: [planned_switchover, primary_crash, primary_host_lost, data_loss]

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
