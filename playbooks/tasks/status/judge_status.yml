---
# Imported on one host for each cluster by status and fleet_status. May have: status_shown, serving.
# Registers: ready.
- name: status | judge_status | Judge the cluster's status
  vars:
    observers: "{{ resilience_layout.observers }}"
    looked: "{{ observers | map('extract', hostvars) | selectattr('status_read.cluster.verdict', 'defined') }}"
    # If one observer cannot reach a host, another observer may.
    observer: >-
      {{ ((looked | rejectattr('status_read.cluster.primary', 'none') + looked)
          | map(attribute='inventory_hostname') + observers) | first }}
    # An observer that has not looked may be a new host, which knows no repository.
    idle: "{{ observers | difference(looked | map(attribute='inventory_hostname')) }}"
    storers: "{{ resilience_layout.backup_hosts | reject('in', idle) + resilience_layout.backup_hosts | select('in', idle) }}"
    stored: "{{ storers | map('extract', hostvars) | map(attribute='status_read', default={}) }}"
  fraiseql.resilience.readiness_info:
    name: "{{ resilience_cluster }}"
    writes: "{{ hostvars[observer].status_read.writes | default(omit) }}"
    monitored: "{{ resilience_layout.monitoring }}"
    watchdog: "{{ resilience_layout.watchdog }}"
    protection: "{{ resilience_layout.hosts[resilience_layout.members[0]].settings.resilience_protection }}"
    cluster: "{{ hostvars[observer].status_read.cluster | default(omit) }}"
    serving: "{{ serving.results | default(omit) }}"
    window: "{{ stored | selectattr('window', 'defined') | map(attribute='window') | first | default(omit) }}"
    forecasts: "{{ stored | selectattr('forecast', 'defined') | map(attribute='forecast') }}"
    objectives: "{{ resilience_layout.objectives }}"
    directory: "{{ hostvars.localhost.resilience_evidence_directory | default(resilience_evidence_directory) | default('evidence') }}"
    verification_days: "{{ hostvars[observer].resilience_verification_days | default(omit) }}"
    show: "{{ status_shown | default(omit) }}"
  register: ready
