---
# The first plays of every operation. Needs: operation. May have: runbook, the runbook that this operation belongs to; needed_functions,
# if the operation also needs hosts of these functions: repositories, gateways, applications.
#
# After it, plays address the hosts of the cluster orders by their function: resilience_observer_orders is one observer, and
# resilience_observers_orders, resilience_members_orders, resilience_repositories_orders and resilience_gateways_orders are all hosts
# of that function. resilience_backups_orders is the repository host, or else the members. A function without hosts has no group.
- name: Check that the operation is confirmed and approved
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Check that the operation is confirmed and approved
      ansible.builtin.include_tasks: ../tasks/common/authorize.yml

# With a --limit that excludes localhost, Ansible skips the play above. Then this play runs on any remaining host, and refuses the
# operation.
- name: Check that --limit does not exclude localhost
  hosts: "{{ groups['resilience_observer_' ~ resilience_cluster | default('')] | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  run_once: true
  tasks:
    - name: Check that --limit does not exclude localhost
      fraiseql.resilience.confirmation:
        state: given
        cluster: "{{ resilience_cluster | default('') }}"
