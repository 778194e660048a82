---
# An incident from the first alert to the review: PostgreSQL on the primary crashes, and the first person on call does not acknowledge the alert.
# Expected: Alertmanager notifies a second person, who acknowledges the alert with the button of the message. The first response has named
# the right runbook. The second person follows it and closes the incident. The review agrees with what the drill did.
#
# The lab needs monitoring: make drill SCENARIO=incident LAB="-e lab_monitoring=true"
# Run it 15 minutes or more after another fault. Before that, Alertmanager can page late, and the review can begin at the earlier fault.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml
  vars:
    drill_engines: [manual]
    # The runbook's failover is a run of its own, which stops the usual probe.
    probe_name: &probe incident

# An alert would join an open incident with the same cause, and an acknowledged alert notifies no one.
- name: Close the incidents of earlier faults, and end their acknowledgements
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    evidence: "{{ hostvars.localhost.resilience_evidence.path | dirname }}"
  tasks:
    - name: Check that Alertmanager notifies the phone of a second person
      fraiseql.resilience.require:
        that: phones | selectattr('step', 'defined') | selectattr('step', '==', 2) | length > 0 and resilience_host.settings.responder_phone_url | length > 0
        message: >-
          No second person can acknowledge alerts of {{ resilience_cluster }} on a phone, so this drill cannot run
        kind: input
        next_step: >-
          add monitoring to the lab: run make site LAB="-e lab_monitoring=true", then make drill SCENARIO=incident LAB="-e lab_monitoring=true"
      vars:
        phones: "{{ monitoring_receivers | default([]) | selectattr('kind', '==', 'ntfy') }}"

    - name: Read the incidents of earlier faults
      fraiseql.resilience.incident_copies:
        cluster: "{{ resilience_cluster }}"
      register: old_copy

    - name: Find the open incidents of earlier faults
      fraiseql.resilience.incident:
        cluster: "{{ resilience_cluster }}"
        journals: ["{{ old_copy.journals }}"]
        evidence: "{{ evidence }}"
      register: old

    - name: Close the open incident of an earlier fault
      fraiseql.resilience.incident:
        state: closed
        cluster: "{{ resilience_cluster }}"
        incident: "{{ item }}"
        note: Closed because a drill begins
        journals: ["{{ old_copy.journals }}"]
        evidence: "{{ evidence }}"
        anyway: true
      loop: "{{ old.open }}"
      register: old_closed

    # The responder copies it to the other hosts.
    - name: Write the closed incident to the observer's copy
      fraiseql.resilience.incident_copies:
        state: added
        incident: "{{ item.incident }}"
        journal: "{{ item.journal }}"
      loop: "{{ old_closed.results }}"
      loop_control:
        label: "{{ item.incident }}"

    - name: End the acknowledgement of an earlier drill
      ansible.builtin.include_tasks: ../tasks/end_acknowledgement.yml
      vars:
        alert: NoPrimary

    - name: Store the time before the fault in a variable
      ansible.builtin.set_fact:
        fault_after: "{{ now().timestamp() }}"
        old_primary: "{{ cluster.primary }}"

- name: Kill the primary's postmaster
  ansible.builtin.import_playbook: ../../runbooks/primary_crash/inject.yml
  vars:
    probe_name: *probe

- name: Wait until the alert escalates, and acknowledge it as the second person
  hosts: localhost
  gather_facts: false
  vars: &drilled
    # Tasks on this machine do not need root, and the user may not be allowed to become root here.
    ansible_become: false
    observer: "{{ resilience_layout.observer }}"
    seen: "{{ hostvars[observer] }}"
    phones: "{{ seen.monitoring_receivers | selectattr('kind', '==', 'ntfy') }}"
    first: "{{ phones | rejectattr('step', 'defined') | first }}"
    second: "{{ phones | selectattr('step', 'defined') | selectattr('step', '==', 2) | first }}"
    third: "{{ phones | selectattr('step', 'defined') | selectattr('step', '==', 3) | first }}"
    title: "sev1 {{ resilience_cluster }}: NoPrimary"
    since: "json?poll=1&since={{ seen.fault_after | int }}"
    response_seconds: "{{ seen.resilience_severities.sev1.response_seconds }}"
  module_defaults: &phone
    ansible.builtin.uri:
      ca_path: "{{ seen.resilience_tls_ca }}"
      return_content: true
      use_proxy: false
      timeout: 10
  tasks:
    - name: Wait until the alert is on the first person's phone
      ansible.builtin.uri:
        url: "{{ first.url }}/{{ since }}"
      register: first_phone
      until: title in first_phone.content | default('')
      retries: 90
      delay: 2

    - name: Wait until the alert is on the second person's phone
      ansible.builtin.uri:
        url: "{{ second.url }}/{{ since }}"
      register: second_phone
      until: title in second_phone.content | default('')
      retries: "{{ 60 + response_seconds | int }}"
      delay: 2

    - name: Read the messages about the alert
      ansible.builtin.set_fact:
        first_message: "{{ first_phone.content | split('\n') | select('search', title) | first | from_json }}"
        second_message: "{{ second_phone.content | split('\n') | select('search', title) | first | from_json }}"
        tapped_after: "{{ now().timestamp() }}"

    - name: Acknowledge the alert with the button in the second person's message
      ansible.builtin.uri:
        url: "{{ button.url }}"
        method: "{{ button.method }}"
      vars:
        button: "{{ second_message.actions | selectattr('label', '==', 'Acknowledge') | first }}"

    - name: Store the time of the acknowledgement and the people in variables
      ansible.builtin.set_fact:
        tapped_before: "{{ now().timestamp() }}"
        people: "{{ [first.name, second.name, third.name] }}"

- name: Read the result of the first response
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Wait until the first response is complete
      fraiseql.resilience.incident_copies:
        cluster: "{{ resilience_cluster }}"
      register: new_copy
      until: (new_copy.journals | fraiseql.resilience.incident_about('NoPrimary')).told
      retries: 30
      delay: 2

    - name: Store the incident and its runbook in a variable
      ansible.builtin.set_fact:
        responded: "{{ new_copy.journals | fraiseql.resilience.incident_about('NoPrimary') }}"

- name: Make the second person the incident commander
  ansible.builtin.import_playbook: ../../incidents/recorded.yml
  vars:
    resilience_incident_mode: noted
    resilience_incident: &this "{{ hostvars[resilience_layout.observer].responded.incident }}"
    resilience_incident_drill: true
    resilience_incident_impact: Nobody can save data
    resilience_incident_commander: &leader "{{ hostvars.localhost.people[1] }}"
    # With a second person, the playbook does not call for help.
    resilience_incident_communications: "{{ hostvars.localhost.people[2] }}"
    resilience_requester: *leader

- name: Follow the runbook
  hosts: localhost
  gather_facts: false
  vars: *drilled
  tasks:
    # The runbook's playbooks write their own evidence, next to the evidence of the drill.
    - name: Run the runbook for a crashed primary
      fraiseql.resilience.runbook:
        state: run
        runbook: primary_crash
        cluster: "{{ resilience_cluster }}"
        parameters: {PRIMARY: "{{ seen.old_primary }}"}
        answers: "{{ book.drill.answers }}"
        anew: true
        drill: true
        evidence_directory: "{{ resilience_evidence.path | dirname }}"
      register: followed
      vars:
        book: "{{ lookup('fraiseql.resilience.runbook', 'primary_crash') }}"

    - name: Store the time after the repair in a variable
      ansible.builtin.set_fact:
        repaired_before: "{{ now().timestamp() }}"

    - name: Check that the runbook passed
      fraiseql.resilience.require:
        that: followed.verdict == 'passed'
        message: "{{ followed.msg }}"
        changed: true

- name: Close the incident and write its review
  ansible.builtin.import_playbook: ../../incidents/recorded.yml
  vars:
    resilience_incident_mode: closed
    resilience_incident: *this
    resilience_requester: *leader
    resilience_incident_note: The runbook primary_crash has repaired the cluster

- name: Judge the review of the incident
  hosts: localhost
  gather_facts: false
  vars: *drilled
  module_defaults: *phone
  tasks:
    - name: Read the messages on the third person's phone
      ansible.builtin.uri:
        url: "{{ third.url }}/{{ since }}"
      register: third_phone

    - name: Compare the review with what the drill did
      ansible.builtin.set_fact:
        incident_checks: "{{ done | fraiseql.resilience.incident_drill_checks(review) }}"
      vars:
        review: "{{ (lookup('ansible.builtin.file', incident.review | dirname ~ '/report.json') | from_json).details.incident }}"
        done:
          alert: NoPrimary
          person: "{{ second.name }}"
          runbook: primary_crash
          named_runbook: "{{ seen.responded.runbook }}"
          runbook_evidence: "{{ followed.path | basename }}"
          response_seconds: "{{ response_seconds | int }}"
          first_notified: "{{ first_message.time | int }}"
          second_notified: "{{ second_message.time | int }}"
          third_notified: "{{ title in third_phone.content }}"
          looked_at: "{{ now().timestamp() }}"
          fault_after: "{{ seen.fault_after | float }}"
          fault_before: "{{ first_message.time | int }}"
          tapped_after: "{{ tapped_after | float }}"
          tapped_before: "{{ tapped_before | float }}"
          repaired_before: "{{ repaired_before | float }}"

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: End the acknowledgement of this drill
      ansible.builtin.include_tasks: ../tasks/end_acknowledgement.yml
      vars:
        alert: NoPrimary

    - name: Check that no row is lost, and sign the evidence of the drill
      ansible.builtin.include_tasks: ../../tasks/common/judge.yml
      vars:
        probe_name: *probe
        outage_expected: true
        failures_allowed: true
        required_phases: []
        more_checks: "{{ hostvars.localhost.incident_checks }}"
        not_tested:
          - "Whether a real phone rings: the drill reads the messages from the push server"
