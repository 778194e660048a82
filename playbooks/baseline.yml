---
# Purpose, examples and inputs: baseline.meta.yml
- name: Check resilience_confirm and group the cluster's hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml
  vars:
    confirmation: "{{ resilience_confirm | default('') }}"

- name: Read which outages the observers recorded
  hosts: "resilience_observers_{{ resilience_cluster | default('') }}"
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Read the observer's availability record
      fraiseql.resilience.availability_record:
      register: record

- name: Compute the baselines of the health checks on all hosts
  hosts:
    - "resilience_members_{{ resilience_cluster | default('') }}"
    - "resilience_observers_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    observers: "{{ resilience_layout.observers }}"
    heard: "{{ observers | map('extract', hostvars) | map(attribute='record', default={}) | selectattr('lines', 'defined') }}"
    recorded: "{{ heard | map(attribute='lines') | sum(start=[]) }}"
  tasks:
    - name: Check that the times of earlier incidents are known
      fraiseql.resilience.require:
        that: resilience_incidents is defined or (recorded | length > 0 and heard | length == observers | length)
        message: >-
          The usual durations of the health checks cannot be computed. Measurements during incidents must be left out, but the observers
          did not report the times of these incidents: {{ heard | length }} of {{ observers | length }} observers of {{ resilience_cluster
          }} answered, with {{ recorded | length }} availability records
        next_step: >-
          make sure that each observer answers and has health_heartbeat set to true, or list the earlier incidents in resilience_incidents
          ([] if there were none)

    # Without a month, module availability_record reports the last 30 days.
    - name: Check that resilience_baseline_weeks is not too high
      fraiseql.resilience.require:
        that: resilience_incidents is defined or resilience_baseline_weeks | default(4) | int <= 4
        message: >-
          The baselines cannot be computed from {{ resilience_baseline_weeks | default(4) }} weeks, because the observers report only the
          incidents of the last 4 weeks
        kind: input
        next_step: >-
          set resilience_baseline_weeks to 4 or less, or list the incidents of these weeks in resilience_incidents.
          For none, add -e '{"resilience_incidents": []}'

    # An observer knows no incident from before its first record.
    - name: Check that the observers' records go back far enough
      fraiseql.resilience.require:
        that: resilience_incidents is defined or recorded_days | float >= wanted_days | float
        message: >-
          The baselines cannot be computed yet, because they leave out times with incidents, and an observer of {{ resilience_cluster }}
          has recorded incidents for only {{ recorded_days | int }} of the last {{ wanted_days }} days
        next_step: >-
          run this playbook again in {{ days_left }} days, set resilience_baseline_weeks to fewer weeks, or list the incidents of these
          weeks in resilience_incidents.
          For none, add -e '{"resilience_incidents": []}'
      vars:
        wanted_days: "{{ 7 * resilience_baseline_weeks | default(4) | int }}"
        recorded_days: "{{ heard | map(attribute='days') | min | default(0) }}"
        days_left: "{{ (wanted_days | float - recorded_days | float) | round(0, 'ceil') | int }}"

    - name: Compute the baseline of the host's health check
      fraiseql.resilience.baseline:
        check: "{{ 'heartbeat' if inventory_hostname in observers else 'latency' }}"
        weeks: "{{ resilience_baseline_weeks | default(4) }}"
        least_hours: "{{ resilience_baseline_least_hours | default(24) }}"
        least_samples: "{{ resilience_baseline_least_samples | default(1000) }}"
        rebase: "{{ resilience_baseline_mode | default('keep') == 'replace' }}"
        masked: "{{ resilience_incidents | default(recorded | fraiseql.resilience.incidents) }}"
      register: computed

    - name: Show the baseline of the host
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }} {{ 'would use' if ansible_check_mode else 'uses' }} baseline {{ computed.version }},
          without {{ computed.masked_samples }} samples from incidents
      register: result_lines
