---
# Imported on one host for each cluster by status and fleet_status. Needs: status_hosts. May have: status_shown, serving.
# Registers: ready.
- name: status | judge_status | Judge the cluster's status
  vars:
    resilience_objectives_default: {rto_seconds: 3600, rpo_seconds: 300}
    observers: "{{ status_hosts.observers }}"
    looked: "{{ observers | map('extract', hostvars) | selectattr('status_read.cluster.verdict', 'defined') }}"
    # If one observer cannot reach a host, another observer may.
    observer: >-
      {{ ((looked | rejectattr('status_read.cluster.primary', 'none') + looked)
          | map(attribute='inventory_hostname') + observers) | first }}
    member: >-
      {{ hostvars[observer].status_read.cluster.members | default([]) | map(attribute='name') | select('in', hostvars) | first | default(observer) }}
    repository: "{{ status_hosts.repositories | first | default('') }}"
  fraiseql.resilience.readiness_info:
    name: "{{ resilience_cluster }}"
    writes: "{{ hostvars[observer].status_read.writes | default(omit) }}"
    monitored: "{{ hostvars[observer].resilience_monitoring | default(false) }}"
    protection: "{{ hostvars[member].resilience_protection | default(omit) }}"
    cluster: "{{ hostvars[observer].status_read.cluster | default(omit) }}"
    serving: "{{ serving.results | default(omit) }}"
    window: "{{ (hostvars[repository] | default({})).status_read.window | default(omit) }}"
    forecast: "{{ (hostvars[repository] | default({})).status_read.forecast | default(omit) }}"
    objectives: "{{ hostvars[observer].resilience_objectives | default(resilience_objectives_default) }}"
    directory: "{{ hostvars.localhost.resilience_evidence_directory | default(resilience_evidence_directory) | default('evidence') }}"
    verification_days: "{{ hostvars[observer].resilience_verification_days | default(omit) }}"
    show: "{{ status_shown | default(omit) }}"
  register: ready
