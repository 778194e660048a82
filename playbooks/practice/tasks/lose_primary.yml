---
# Included on the observer. Injects a fault into the primary, and waits until the observer detects it. Needs: cluster, fault (host_lost,
# postmaster_killed, unresponsive, region_lost), detail. Registers: detected.
- name: lose_primary | Check that the recovery would need no accepted loss
  ansible.builtin.include_tasks: await_protection.yml
  when: fault != 'region_lost'

- name: lose_primary | Record the time of the primary's fault
  fraiseql.resilience.rto_timer:
    mark: fault
    detail: "{{ cluster.primary }}: {{ detail }}"

- name: lose_primary | Kill the primary's host
  ansible.builtin.include_role:
    name: fraiseql.resilience.lab
    tasks_from: host_lost.yml
  vars:
    lab_lost_host: "{{ cluster.primary }}"
  when: fault == 'host_lost'

- name: lose_primary | Kill PostgreSQL's main process on the primary
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      set -euo pipefail
      # The user postgres could write the number of another process into this file, so root must not end it.
      data=$(python3 -c 'import json; print(json.load(open("/etc/fraiseql-resilience/member.json"))["data_dir"])')
      runuser --user=postgres -- kill -KILL "$(head -n 1 "$data/postmaster.pid")"
  delegate_to: "{{ cluster.primary }}"
  changed_when: true
  when: fault == 'postmaster_killed'

- name: lose_primary | Make the primary's host unresponsive
  ansible.builtin.include_role:
    name: fraiseql.resilience.lab
    tasks_from: host_unresponsive.yml
  vars:
    lab_faulty_host: "{{ cluster.primary }}"
    lab_host_fault: "{{ resilience_drill_primary_fault | default('isolated') }}"
  when: fault == 'unresponsive'

- name: lose_primary | Cut off the primary's region
  ansible.builtin.include_role:
    name: fraiseql.resilience.lab
    tasks_from: region_lost.yml
  vars:
    lab_lost_region: "{{ hostvars[cluster.primary].resilience_region }}"
    lab_region_fault: "{{ resilience_drill_region_fault | default('cut') }}"
  when: fault == 'region_lost'

- name: lose_primary | Wait until the observer detects the outage
  fraiseql.resilience.recovery_probe:
    name: "{{ probe_name | default(omit) }}"
    state: outage_awaited
    since_ns: "{{ resilience_probe.clock.monotonic_ns }}"
    timeout: 60
  register: detected

- name: lose_primary | Record when the observer detected the outage
  fraiseql.resilience.rto_timer:
    mark: detected
    detail: "by the observer"
    at:
      clock: observer
      monotonic_ns: "{{ detected.outage.t3_ns }}"

# This takes some seconds in which the recovery cannot start, so it only runs if it is measured.
- name: lose_primary | Detect which runbook matches the fault
  ansible.builtin.include_tasks: check_detection.yml
  when: resilience_drill_recognise | default(false) | bool
