---
# Check that the external services answer every host of the application, and that the application is ready. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml
  vars:
    needed_functions: [applications]

- name: Check the external services of the application
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the state of the external services
      ansible.builtin.include_tasks: tasks/look.yml
      vars:
        within: "{{ resilience_verify_within | default(30) }}"

    - name: Check that the external services answer and the application is ready
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks: "{{ dependency_checks }}"
