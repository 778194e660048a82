---
# An external service of the application does not answer. This playbook records which hosts cannot use which service, and why. Then it
# waits until the service's operator has repaired it, and the application is ready. It changes no host.
#
#   ansible-playbook fraiseql.resilience.runbooks.dependency_lost.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.dependency_lost.respond -e resilience_cluster=orders -e resilience_confirm=orders
#   … -e resilience_dependency_wait_seconds=1800      how long to wait for the service
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: dependency_lost
    needed_functions: [applications]

- name: Wait until the external services of the application answer again
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the state of the external services
      ansible.builtin.include_tasks: tasks/look.yml
      vars:
        within: 0

    - name: Add the state of the external services to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: dependencies.json
        content: "{{ dependency_checks }}"

    - name: Show the state of the external services
      ansible.builtin.debug:
        msg: "{{ dependency_checks | map(attribute='reason') }}"

    - name: End the runbook here in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    - name: Wait until the external services answer
      ansible.builtin.include_tasks: tasks/look.yml
      vars:
        within: "{{ resilience_dependency_wait_seconds | default(1800) }}"

    - name: Check that the external services answer and the application is ready
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks: "{{ dependency_checks }}"

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: dependency_lost
