---
# Imported on localhost as the last tasks of fleet_status and fleet_verify. Needs: chosen, fleet_state.
- name: status | summarise_fleet | Collect the result of each cluster
  fraiseql.resilience.fleet:
    state: "{{ fleet_state }}"
    fleet: "{{ chosen.fleet }}"
    directory: "{{ resilience_fleet_directory | default(resilience_evidence_directory) | default(omit) }}"
    parallel: "{{ resilience_fleet_parallel | default(omit) }}"
    timeout: "{{ resilience_fleet_verify_timeout | default(omit) }}"
  register: fleet

- name: status | summarise_fleet | Pass the summary to the next AWX workflow node
  ansible.builtin.set_stats:
    data:
      resilience_fleet: "{{ fleet.summary }}"

- name: status | summarise_fleet | Check that no cluster needs attention
  fraiseql.resilience.require:
    that: fleet.summary.needs_attention | length == 0
    message: "These clusters need attention, the most urgent first: {{ fleet.summary.needs_attention | join(', ') }}"
    next_step: read the findings and the next command of each cluster in the summary above
    changed: "{{ fleet_state == 'verified' and not ansible_check_mode }}"

- name: status | summarise_fleet | Show the verdict on the fleet
  ansible.builtin.debug:
    msg:
      - "Verdict: {{ fleet.summary.verdict }}. {{ fleet.summary.counts.passed }} of {{ fleet.summary.counts.values() | sum }} clusters passed"
      - "{{ 'Page: ' ~ fleet.page if fleet.page else '' }}"
  register: result_lines
