---
# Included on localhost as the first tasks of every operation. Needs: operation. May have: runbook, the runbook that this operation
# belongs to; needed_functions. Registers: confirmed, resilience_evidence.
- name: common | authorize | Check the cluster's name, its hosts and resilience_confirm
  fraiseql.resilience.confirmation:
    cluster: "{{ resilience_cluster | default(omit) }}"
    confirmation: "{{ resilience_confirm | default(omit) }}"
    needed_functions: "{{ needed_functions | default(omit) }}"
  register: confirmed

- name: common | authorize | Choose an observer that answers
  ansible.builtin.include_tasks: choose_observer.yml
  # An operation within another one keeps its observer. So does the playbook site, which includes this file on a host.
  when:
    - (confirmed.layout.observers + confirmed.layout.deputies) | length > 1
    - inventory_hostname == 'localhost'
    - ('resilience_observer_' ~ resilience_cluster) not in groups

# Check approvals before evidence is created, because a request that waits for its approvers should leave no evidence.
- name: common | authorize | Check that the operation has all required approvals
  fraiseql.resilience.approval:
    operation: "{{ operation }}"
    runbook: "{{ runbook | default(omit) }}"
    cluster: "{{ resilience_cluster }}"
    spent_elsewhere: "{{ observer_answers | default([]) | map(attribute='stdout_lines', default=[]) | flatten }}"
  register: approval_given
  # The observer knows which approvals are spent. Without an approval, no host is asked.
  delegate_to: "{{ confirmed.observer if hostvars[confirmed.observer].resilience_approval | default('') else omit }}"

- name: common | authorize | Check that the cluster has not changed since the approval in AWX
  ansible.builtin.include_tasks: awx_plan.yml
  when: approval_given.mode == 'awx' and (approval_given.plan | default(none) is not none or ansible_check_mode and approval_given.needed > 0)

- name: common | authorize | Create the evidence folder of the operation
  fraiseql.resilience.evidence:
    state: opened
    operation: "{{ operation }}"
    scenario: "{{ (resilience_scenario | default(omit)) if operation == 'drill' else (runbook | default(omit)) }}"
    cluster: "{{ resilience_cluster }}"
    directory: "{{ resilience_evidence_directory | default('evidence') }}"
  register: resilience_evidence

# This task is the last one, so that later plays find no hosts if the operation was refused.
- name: common | authorize | Group the cluster's hosts by function
  ansible.builtin.import_tasks: group_hosts.yml
