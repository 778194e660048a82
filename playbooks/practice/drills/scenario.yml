---
# The drill of any runbook: inject its fault, detect it, run the runbook's procedure and its verification, and judge the result.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml
  vars:
    drill_engines: "{{ drilled.applies_to.engines }}"
    # No transaction may fail, so the probe waits longer than the gateway lets a client wait.
    drill_patience_seconds: "{{ 3 if drilled.drill.failures else 35 }}"
    drilled: "{{ lookup('fraiseql.resilience.runbook', resilience_scenario) }}"

- name: Wait briefly until no runbook matches the cluster
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    # The health agent runs some of its checks only every 15 or 30 seconds. A problem that stays does not stop the drill, because an
    # emergency can also begin with one. An observer that cannot read the cluster's state does stop it.
    - name: Wait until the cluster has recovered from earlier drills
      fraiseql.resilience.detection_info:
      register: before_fault
      until: before_fault is failed or before_fault.ranked | length == 0 or before_fault.attempts == 20
      retries: 20
      delay: 2

- name: Inject the fault of the drill
  ansible.builtin.import_playbook: "../../runbooks/{{ resilience_scenario }}/inject.yml"

- name: Detect the fault of the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    # Without signs, only people can notice the fault.
    - name: Read which signs the fault has
      ansible.builtin.set_fact:
        signs: "{{ lookup('fraiseql.resilience.runbook', resilience_scenario).detection.signs }}"

    - name: Detect which runbook matches the fault
      ansible.builtin.include_tasks: ../tasks/check_detection.yml
      when: signs | length > 0

    - name: Record when the fault was detected
      fraiseql.resilience.rto_timer:
        mark: detected
        detail: "{{ recognised.ranked[0].signs_for | default([]) | join('; ') | default('nothing', true) }}"

- name: Run the runbook
  ansible.builtin.import_playbook: >-
    ../../runbooks/{{ 'by_hand' if resilience_drill_mode | default('') == 'hand' else resilience_scenario ~ '/respond' }}.yml

- name: Check the cluster after the runbook
  ansible.builtin.import_playbook: "../../runbooks/{{ resilience_scenario }}/verify.yml"

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: End the drill's fault
      ansible.builtin.include_tasks: ../tasks/end_faults.yml
      vars:
        faulty: "{{ injected | map(attribute='host') | unique }}"

    # Commands by hand record no phases.
    - name: Record when every member streamed again
      ansible.builtin.include_tasks: ../../tasks/common/await_redundancy.yml
      when: resilience_drill_mode | default('') == 'hand' and 't9' in drill_plan.deadlines

    - name: Judge the drill and sign its evidence
      ansible.builtin.include_tasks: ../tasks/judge_drill.yml
      vars:
        expected: "{{ lookup('fraiseql.resilience.runbook', resilience_scenario).drill }}"
        outage_expected: "{{ expected.outage }}"
        failures_allowed: "{{ expected.failures or drill_plan.blocks_commits }}"
        required_phases: [t3]
        drill_checks: "{{ scenario_checks + ([named_first] if signs else []) }}"
        named_first:
          name: its_runbook_is_named_first
          verdict: "{{ 'passed' if recognised.recognised and recognised.ranked[0].runbook in drill_plan.runbooks else 'failed' }}"
          reason: >-
            after {{ recognised.seconds }} s {{ recognised.ranked[0].runbook | default('nothing') }} was the likeliest
            of {{ recognised.ranked | length }} runbooks, and was {{ '' if recognised.recognised else 'not ' }}recognised;
            expected: {{ drill_plan.runbooks | join(' or ') }}
        drill_not_tested: "{{ expected.not_tested }}"
