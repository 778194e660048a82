---
# Run the commands that the runbook's page shows, in the order of its decisions, instead of its playbooks. This run has evidence of its
# own, beside that of the drill.
- name: Run the commands on the runbook's page
  hosts: localhost
  gather_facts: false
  vars:
    seen: "{{ hostvars[resilience_layout.observer] }}"
    members: "{{ resilience_layout.members | sort }}"
    primary: "{{ seen.cluster.primary }}"
    # If the fault is not on a member, use the member that clients are connected to.
    harmed: "{{ seen.injected | default([]) | map(attribute='host') | select('in', members) | last | default(primary) }}"
    lost_region: "{{ seen.resilience_lost_region | default('') }}"
    lost: >-
      {{ members | map('extract', hostvars) | selectattr('resilience_region', '==', lost_region) | map(attribute='inventory_hostname') | list }}
    # Choose a standby without a fault, in the primary's region if possible.
    standbys: "{{ members | difference([primary, harmed] + lost) }}"
    near: "{{ standbys | map('extract', hostvars) | selectattr('resilience_region', '==', hostvars[primary].resilience_region) }}"
    candidate: "{{ near | map(attribute='inventory_hostname') | first | default(standbys | first) | default(primary) }}"
    # If the cluster is restored elsewhere, the runbook's primary is the member that is restored first.
    served_by: "{{ candidate if 'HOME_MEMBER' in book.parameters else primary }}"
    damaged_since: "{{ (seen.resilience_repository_before | default('2000-01-01 00:00:00', true))[:19] | to_datetime }}"
    application: "{{ resilience_layout.applications | default([primary], true) | last }}"
    version: "{{ seen.cluster.members | default([]) | map(attribute='version') | select | first | default('') }}"
    instance: "{{ resilience_layout.hosts[primary].settings.resilience_postgresql_cluster_name }}"
    # The people on call know this from the alert and from their first look.
    known:
      PRIMARY: "{{ served_by }}"
      HOME_MEMBER: "{{ primary }}"
      A: "{{ primary }}"
      B: "{{ harmed }}"
      FENCED: "{{ harmed }}"
      MEMBER: "{{ harmed }}"
      HOST: "{{ harmed }}"
      MEMBERS: "{{ members | join(',') }}"
      LOST: "{{ lost | join(',') }}"
      OTHERS: "{{ members | difference(lost if 'LOST' in book.parameters else [served_by]) | join(',') }}"
      CANDIDATE: "{{ candidate }}"
      STANDBY: "{{ candidate }}"
      REGION: "{{ lost_region }}"
      REASON: "{{ seen.resilience_accept_loss | default('') }}"
      VERSION: "{{ version }}"
      INSTANCE: "{{ instance }}"
      DATA: >-
        {{ hostvars[primary].resilience_postgresql_data_directory | default('/var/lib/postgresql/%s/%s' | format(version, instance)) }}
      # The observer's probe uses this gateway.
      GATEWAY: "{{ resilience_layout.gateway }}"
      APPLICATION: "{{ application }}"
      SERVICE: "{{ hostvars[application].application_service | default('') }}"
      URL: "{{ hostvars[application].application_readiness_url | default('') }}"
      REPOSITORY: "{{ resilience_layout.repository_host }}"
      SLOT: lab_forgotten
      POOL: >-
        {{ seen.resilience_host.settings.resilience_probe_database }}/{{ seen.resilience_host.logins.probe }}
      TYPE: "{{ seen.resilience_restore_type | default('') }}"
      TARGET: "{{ seen.resilience_restore_target | default('') }}"
      # The last second in which the object store was complete.
      BEFORE: "{{ '%Y-%m-%d %H:%M:%S+00' | strftime((damaged_since - ('1970-01-01 00:00:00' | to_datetime)).total_seconds() - 1, utc=true) }}"
      BROKEN: "1"
      OTHER: "2"
    book: "{{ lookup('fraiseql.resilience.runbook', playbook_dir ~ '/' ~ resilience_scenario) }}"
  tasks:
    - name: Run the commands of each step of the runbook
      ansible.builtin.include_tasks: ../practice/tasks/follow_by_hand.yml

    - name: Check that the runbook passed
      fraiseql.resilience.require:
        that: typed.verdict == 'passed'
        message: "{{ typed.msg }}"
        changed: true
