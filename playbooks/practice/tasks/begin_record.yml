---
# Included on the observer before a drill outside a lab. Records the drill for an abort, and marks the alerts. Sets: drill_began.
# Of two drills that begin together, one fails here.
- name: begin_record | Record the drill and the hosts of its fault, unless another drill runs
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      set -euo pipefail -o noclobber
      printf '%s\n' {{ ([resilience_scenario] + drill_plan.victims) | map('quote') | join(' ') }} >/var/lib/fraiseql-resilience-drill
  changed_when: true

- name: begin_record | Store the time of the drill's begin in a variable
  ansible.builtin.set_fact:
    drill_began: "{{ now().timestamp() | int }}"

- name: begin_record | Mark the alerts that fire while the fault can last
  when: resilience_layout.monitoring and resilience_scenario != 'spare_restore'
  block:
    # A mark that outlived the fault would make a real outage look like a drill.
    - name: begin_record | Write the mark for Prometheus, with its end
      fraiseql.resilience.owned_files:
        files:
          - dest: "{{ resilience_host.settings.backup_metrics_directory }}/resilience_drill.prom"
            content: "{{ ('resilience_drill_until_seconds{scenario=\"%s\"} %d\n' | format(resilience_scenario, ends | int)) | b64encode }}"
            owner: prometheus
            group: prometheus
            mode: "0644"
      vars:
        ends: "{{ drill_began + drill_plan.seconds + 90 }}"

    - name: begin_record | Wait until Prometheus has the mark
      ansible.builtin.include_tasks: ask_prometheus.yml
      vars:
        queries: ["resilience_drill_until_seconds{scenario='{{ resilience_scenario }}'} > {{ drill_began + drill_plan.seconds }}"]
        awaited: true
