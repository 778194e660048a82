---
# Imported on one host for each cluster by status and fleet_status. May have: status_shown. Registers: ready.
- name: status_judged | Read the evidence of earlier drills
  ansible.builtin.import_tasks: evidence_copies.yml
  vars:
    copies_state: read
    copies_operations: [drill]

- name: status_judged | Judge the cluster's status
  vars:
    resilience_objectives_default: {rto_seconds: 3600, rpo_seconds: 300}
    observers: "{{ groups['resilience_observers_' ~ resilience_cluster] }}"
    looked: "{{ observers | map('extract', hostvars) | selectattr('cluster.verdict', 'defined') }}"
    # If one observer cannot reach a host, another observer may.
    observer: >-
      {{ ((looked | rejectattr('cluster.primary', 'none') + looked) | map(attribute='inventory_hostname') + observers) | first }}
    repository: "{{ groups['resilience_repositories_' ~ resilience_cluster] | default([]) | first | default('') }}"
  fraiseql.resilience.readiness_info:
    name: "{{ resilience_cluster }}"
    writes: "{{ hostvars[observer].writes | default(omit) }}"
    monitored: "{{ hostvars[observer].resilience_monitoring | default(false) }}"
    cluster: "{{ hostvars[observer].cluster | default(omit) }}"
    window: "{{ (hostvars[repository] | default({})).window | default(omit) }}"
    forecast: "{{ (hostvars[repository] | default({})).forecast | default(omit) }}"
    objectives: "{{ hostvars[observer].resilience_objectives | default(resilience_objectives_default) }}"
    directory: "{{ resilience_evidence_directory | default('evidence') }}"
    verification_days: "{{ hostvars[observer].resilience_verification_days | default(omit) }}"
    show: "{{ status_shown | default(omit) }}"
  register: ready
