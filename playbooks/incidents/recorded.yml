---
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../plays/known_cluster.yml

- name: Read the incidents from the hosts that keep copies
  hosts: &keepers >-
    {{ ['resilience_observers_', 'resilience_repositories_'] | product([resilience_cluster | default('')]) | map('join') | select('in', groups)
       | join(':') | default('!all', true) }}
  gather_facts: false
  # One copy is enough.
  ignore_unreachable: true
  tasks:
    - name: Read the host's copy of the incidents or report the error
      block:
        - name: Read the host's copy of the incidents
          fraiseql.resilience.incident_copies:
            cluster: "{{ resilience_cluster }}"
            directory: "{{ resilience_incident_directory | default(omit) }}"
          register: copy
      rescue:
        - name: Report why the host's copy of the incidents cannot be read
          ansible.builtin.debug:
            var: copy.msg

- name: Find the incident to close
  hosts: localhost
  gather_facts: false
  vars: &asked
    state: "{{ resilience_incident_mode | default('shown') }}"
    keepers: >-
      {{ (resilience_layout.observers + resilience_layout.repository_hosts) | unique }}
    journals: "{{ keepers | map('extract', hostvars) | selectattr('copy.journals', 'defined') | map(attribute='copy.journals') }}"
  tasks:
    - name: Find the incident to close
      fraiseql.resilience.incident:
        state: collected
        cluster: "{{ resilience_cluster }}"
        incident: "{{ resilience_incident | default(omit) }}"
        journals: "{{ journals }}"
        evidence: "{{ resilience_evidence_directory | default('evidence') }}"
      register: collected
      when: state == 'closed'

- name: Read what the observers recorded during the incident
  hosts: "resilience_observers_{{ resilience_cluster | default('') }}"
  gather_facts: false
  # The review says what is missing.
  ignore_unreachable: true
  tasks:
    - name: Read the records of the observer
      ansible.builtin.include_tasks: ../tasks/incident/collect_records.yml
      vars:
        period: "{{ hostvars.localhost.collected }}"
      when: resilience_incident_mode | default('shown') == 'closed'

- name: Record the incident
  hosts: localhost
  gather_facts: false
  vars:
    <<: *asked
    observers: "{{ resilience_layout.observers }}"
    seen: "{{ observers | map('extract', hostvars) }}"
    monitored: "{{ resilience_layout.monitoring }}"
    records: >-
      {%- set found = {} -%}
      {%- for host in observers if hostvars[host].record.lines | default([]) -%}
      {%- set _ = found.update({host: hostvars[host].record.lines}) -%}
      {%- endfor -%}
      {{ found }}
    alerts: "{{ seen | selectattr('fired.json', 'defined') | map(attribute='fired.json') }}"
    silences: "{{ seen | selectattr('silenced.json', 'defined') | map(attribute='silenced.json') }}"
    missing: >-
      {{ (['no record of test transactions could be read'] if not records else [])
         + (['Prometheus did not answer, so it is unknown which alerts fired'] if monitored and not alerts else [])
         + (['Alertmanager did not answer, so it is unknown who acknowledged alerts'] if monitored and not silences else []) }}
  tasks:
    - name: Read the evidence of the operations during the incident
      ansible.builtin.import_tasks: ../tasks/common/copy_evidence.yml
      vars:
        copies_state: read
        copies_operations: ["*"]
      when: state == 'closed'

    - name: Record the incident
      fraiseql.resilience.incident:
        state: "{{ state }}"
        cluster: "{{ resilience_cluster }}"
        incident: "{{ resilience_incident | default(omit) }}"
        severity: "{{ resilience_severity | default(omit) }}"
        severity_reason: "{{ resilience_severity_reason | default(omit) }}"
        summary: "{{ resilience_incident_summary | default(omit) }}"
        impact: "{{ resilience_incident_impact | default(omit) }}"
        progress: "{{ resilience_incident_progress | default(omit) }}"
        note: "{{ resilience_incident_note | default(omit) }}"
        at: "{{ resilience_incident_at | default(omit) }}"
        began: "{{ resilience_incident_began | default(omit) }}"
        commander: "{{ resilience_incident_commander | default(omit) }}"
        communications: "{{ resilience_incident_communications | default(omit) }}"
        technical: "{{ resilience_incident_technical | default(omit) }}"
        person: "{{ resilience_requester | default(omit) }}"
        action: "{{ resilience_incident_action | default(omit) }}"
        action_owner: "{{ resilience_incident_action_owner | default(omit) }}"
        action_due: "{{ resilience_incident_action_due | default(omit) }}"
        reached: "{{ resilience_incident_reached | default(omit) }}"
        decided: "{{ resilience_incident_decided | default(omit) }}"
        reported: "{{ resilience_incident_reported | default(omit) }}"
        next_update: "{{ resilience_incident_next_update | default(omit) }}"
        drill: "{{ resilience_incident_drill | default(omit) }}"
        another: "{{ resilience_incident_another | default(omit) }}"
        anyway: "{{ resilience_incident_anyway | default(omit) }}"
        severities: "{{ hostvars[observers | first].get('resilience_severities', {}) }}"
        messages: "{{ resilience_incident_messages | default(omit) }}"
        public_names: "{{ resilience_incident_public_names | default(omit) }}"
        journals: "{{ journals }}"
        records: "{{ records }}"
        alerts: "{{ alerts if alerts else omit }}"
        silences: "{{ silences }}"
        end: "{{ collected.end | default(omit) }}"
        problems: "{{ missing if state == 'closed' else [] }}"
        evidence: "{{ resilience_evidence_directory | default('evidence') }}"
      register: incident

    - name: Post the message in the incident's channel or report the error
      when:
        - incident.post | default('') | length > 0
        - not ansible_check_mode
      vars:
        site: "{{ hostvars[observers | first] }}"
      block:
        - name: Post the message in the incident's channel
          fraiseql.resilience.incident_channel:
            token: "{{ site.resilience_incident_chat_token }}"
            url: "{{ site.resilience_incident_chat_url | default(omit) }}"
            team: "{{ site.resilience_incident_chat_team | default(omit) }}"
            incident: "{{ incident.incident }}"
            journal: "{{ incident.journal }}"
            text: "{{ incident.post }}"
            evidence: "{{ resilience_evidence_directory | default('evidence') }}"
          register: chat
          when: site.resilience_incident_chat_token | default('') | length > 0
          no_log: true
          # A server that answers slowly must not delay the copies.
          timeout: 30
      rescue:
        - name: Report that the message is not in the incident's channel
          # The original error could contain the token.
          ansible.builtin.debug:
            msg: >-
              The message may be missing in the incident's channel: the chat server took more than 30 s, or
              resilience_incident_chat_token cannot be read. Next: post the message yourself.

- name: Copy the incident to the hosts that keep copies
  hosts: *keepers
  gather_facts: false
  ignore_unreachable: true
  vars:
    incident: "{{ hostvars.localhost.incident }}"
  tasks:
    - name: Copy the incident to the host or report the error
      # A host that did not answer before would only cost time.
      when: incident.journal is defined and copy.journals is defined
      block:
        - name: Copy the incident to the host
          fraiseql.resilience.incident_copies:
            state: added
            incident: "{{ incident.incident }}"
            # With the link of the channel.
            journal: "{{ hostvars.localhost.chat.journal | default(incident.journal) }}"
            files: "{{ incident.files }}"
            directory: "{{ resilience_incident_directory | default(omit) }}"
          register: kept
          vars:
            # The system log is no place for people's notes.
            ansible_no_target_syslog: true
      rescue:
        - name: Report why the host has no copy of the incident
          ansible.builtin.debug:
            var: kept.msg

- name: Raise the alert IncidentNeedsHelp if one person holds all roles at sev1
  hosts: "resilience_observers_{{ resilience_cluster | default('') }}"
  gather_facts: false
  ignore_unreachable: true
  vars:
    incident: "{{ hostvars.localhost.incident }}"
  tasks:
    - name: Raise the alert IncidentNeedsHelp or report the error
      when:
        - incident.call | default('') | length > 0
        - copy.journals is defined
        - resilience_layout.monitoring
        - not ansible_check_mode
      block:
        - name: Raise the alert IncidentNeedsHelp
          ansible.builtin.include_tasks: ../tasks/incident/call_for_help.yml
      rescue:
        - name: Report why Alertmanager did not accept the alert
          ansible.builtin.debug:
            var: called.msg

- name: Show the incident
  hosts: localhost
  gather_facts: false
  vars:
    <<: *asked
    observers: "{{ resilience_layout.observers }}"
  tasks:
    - name: Pass the incident to the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_incident_result: "{{ incident | dict2items | selectattr('key', 'in', handed) | items2dict }}"
      vars:
        handed: [incident, severity, open, messages, not_ready, review, seconds]

    - name: Show the incident and the next message
      fraiseql.resilience.incident:
        state: told
        cluster: "{{ resilience_cluster }}"
        screen: "{{ incident.screen + chat.screen | default([]) }}"
        copied: "{{ incident.copied + copied if written else [] }}"
        missed: "{{ keepers | difference(copied) if written else [] }}"
        call: "{{ incident.call | default('') if written else '' }}"
        called: "{{ observers | map('extract', hostvars) | selectattr('called.status', 'defined') | selectattr('called.status', '==', 200) | length > 0 }}"
      vars:
        written: "{{ incident.journal is defined and not ansible_check_mode }}"
        # A host that was skipped or did not answer has a result without the incident.
        copied: >-
          {{ keepers | map('extract', hostvars) | selectattr('kept.incident', 'defined') | map(attribute='inventory_hostname') }}

    - name: Show which incidents are open
      ansible.builtin.debug:
        msg:
          - "{{ 'Incident: ' ~ incident.incident if incident.incident | default('') else '' }}"
          - "{{ 'Open incidents: ' ~ incident.open | join(', ') | default('none', true) if incident.open is defined else '' }}"
      register: result_lines
