---
# Imported on one host for each cluster by status and fleet_status. May have: status_shown. Registers: ready.
- name: status_judged | Judge the cluster's status
  vars:
    resilience_objectives_default: {rto_seconds: 3600, rpo_seconds: 300}
    observers: "{{ groups['resilience_observers_' ~ resilience_cluster] }}"
    looked: "{{ observers | map('extract', hostvars) | selectattr('status_observed.cluster.verdict', 'defined') }}"
    # If one observer cannot reach a host, another observer may.
    observer: >-
      {{ ((looked | rejectattr('status_observed.cluster.primary', 'none') + looked)
          | map(attribute='inventory_hostname') + observers) | first }}
    repository: "{{ groups['resilience_repositories_' ~ resilience_cluster] | default([]) | first | default('') }}"
  fraiseql.resilience.readiness_info:
    name: "{{ resilience_cluster }}"
    writes: "{{ hostvars[observer].status_observed.writes | default(omit) }}"
    monitored: "{{ hostvars[observer].resilience_monitoring | default(false) }}"
    cluster: "{{ hostvars[observer].status_observed.cluster | default(omit) }}"
    window: "{{ (hostvars[repository] | default({})).status_stored.window | default(omit) }}"
    forecast: "{{ (hostvars[repository] | default({})).status_stored.forecast | default(omit) }}"
    objectives: "{{ hostvars[observer].resilience_objectives | default(resilience_objectives_default) }}"
    directory: "{{ hostvars.localhost.resilience_evidence_directory | default(resilience_evidence_directory) | default('evidence') }}"
    verification_days: "{{ hostvars[observer].resilience_verification_days | default(omit) }}"
    show: "{{ status_shown | default(omit) }}"
  register: ready
