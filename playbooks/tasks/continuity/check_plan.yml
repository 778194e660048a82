---
# Imported on one host. Needs: plan_state, a state of the module continuity. Registers: checked.
- name: continuity | check_plan | Read the continuity plan
  fraiseql.resilience.continuity:
    state: read
    cluster: "{{ resilience_cluster | default(omit) }}"
  register: plan

- name: continuity | check_plan | Choose the plan's cluster
  ansible.builtin.set_fact:
    resilience_cluster: "{{ plan.cluster }}"

# No host is changed, so the user needs to confirm nothing.
- name: continuity | check_plan | Check that the plan names a known cluster
  fraiseql.resilience.confirmation:
    cluster: "{{ resilience_cluster }}"
    confirmation: "{{ resilience_cluster }}"
  register: confirmed

- name: continuity | check_plan | Group the cluster's hosts by function
  ansible.builtin.import_tasks: ../common/group_hosts.yml

- name: continuity | check_plan | Read the evidence from the hosts that keep copies
  ansible.builtin.import_tasks: ../common/copy_evidence.yml
  vars:
    copies_state: read
    copies_operations: ["*"]
    copies_since: "{{ plan.since }}"

# The plan is needed most when hosts are lost. What cannot be read becomes a finding.
- name: continuity | check_plan | Read the repositories or report the error
  delegate_to: "{{ resilience_layout.reader }}"
  ignore_unreachable: true
  vars:
    stanza: "{{ resilience_layout.stanza }}"
  block:
    - name: continuity | check_plan | Read the age of the newest WAL
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ stanza }}"
        read_wal: false
      register: window

    - name: continuity | check_plan | Read the sizes of the backups
      fraiseql.resilience.pgbackrest_info:
        stanza: "{{ stanza }}"
      register: listed
      when: window is reachable
  rescue:
    - name: continuity | check_plan | Report why the repositories cannot be read
      ansible.builtin.debug:
        var: ansible_failed_result.msg

- name: continuity | check_plan | Compare the plan with the facts
  fraiseql.resilience.continuity:
    state: "{{ plan_state }}"
    file: "{{ plan.file }}"
    evidence: "{{ resilience_evidence_directory | default('evidence') }}"
    timelines: "{{ window.timelines | default([]) }}"
    backups: "{{ listed.backups | default([]) }}"
    problems: "{{ evidence_copies.results | selectattr('problem', 'defined') | map(attribute='problem') }}"
    directory: "{{ resilience_report_directory | default('reports') }}"
  register: checked
