---
# Check that an application can connect to the primary, and that free slots are left. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check the connection slots of the primary
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    most: "{{ resilience_crowded_percent | default(80) | float }}"
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: List which PostgreSQL roles use the connection slots
      ansible.builtin.include_tasks: tasks/look.yml
      vars:
        member: "{{ cluster.primary }}"

    - name: Log in as an application at the gateways and the primary
      ansible.builtin.include_tasks: ../../tasks/common/try_application_login.yml
      vars:
        members: ["{{ cluster.primary }}"]

    - name: Check that the primary has free connection slots
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - "{{ application_session }}"
          - name: slots_are_free
            verdict: "{{ 'passed' if slots.used * 100 < slots.slots * (most | float) else 'failed' }}"
            reason: "{{ slots.used }} of {{ slots.slots }} connection slots of {{ cluster.primary }} are taken"
