---
# The drill of a runbook by hand if the collection's own playbooks are its procedure. Only the commands on the runbook's page repair the
# fault. Where the runbook waits for the operator of the hosts, the lab acts.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml
  vars:
    drill_engines: [manual]
    # If no transaction may fail, the probe waits longer than the gateway lets a client wait.
    drill_patience_seconds: "{{ 3 if drilled.drill.failures else 35 }}"
    drilled: "{{ lookup('fraiseql.resilience.runbook', resilience_scenario) }}"

- name: Check that the cluster belongs to a lab
  ansible.builtin.import_playbook: ../../runbooks/lab_only.yml

- name: Back up the system disks of the members and the repository host
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Copy the system disks of the lab's hosts
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: hosts_saved.yml

- name: Inject the fault of the drill
  ansible.builtin.import_playbook: "../../runbooks/{{ resilience_scenario }}/inject.yml"

- name: Run the commands on the runbook's page
  ansible.builtin.import_playbook: ../../runbooks/by_hand.yml

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: End the faults that the drill injected
      ansible.builtin.include_tasks: ../tasks/end_faults.yml

    - name: Wait until every member streams and archiving works
      ansible.builtin.include_tasks: ../../tasks/common/await_redundancy.yml

    - name: Read the LSN at which the restored cluster ended recovery
      fraiseql.resilience.recovery_end:
      delegate_to: "{{ cluster.primary }}"
      register: recovery
      when: resilience_restore_target is defined

    - name: Judge the drill and sign its evidence
      ansible.builtin.include_tasks: ../tasks/judge_drill.yml
      vars:
        expected: "{{ lookup('fraiseql.resilience.runbook', resilience_scenario).drill }}"
        outage_expected: "{{ expected.outage }}"
        failures_allowed: "{{ expected.failures }}"
        # People record no times of phases.
        required_phases: []
        # Rows from after the target of a restore are not lost.
        cut: >-
          {{ {'lsn': recovery.ended_at.lsn, 'timeline': recovery.ended_at.parent, 'new_timeline': recovery.timeline, 'inclusive': false}
             if resilience_restore_target is defined else '' }}
        drill_not_tested: "{{ expected.not_tested }}"
