---
# Overwrite and delete the objects of both repositories, as an attacker with the cluster's key would do.
- name: Check that the cluster belongs to a lab
  ansible.builtin.import_playbook: ../lab_only.yml

- name: "Inject the fault: destroy both repositories as ransomware would"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    stanza: "{{ resilience_layout.stanza }}"
    repository: "{{ resilience_layout.repository_host }}"
  tasks:
    - name: Archive the newest WAL of the primary
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ stanza }}"
        state: checked
      delegate_to: "{{ cluster.primary }}"

    - name: Audit the bucket of repository 2 before the attack
      ansible.builtin.include_tasks: ../../tasks/repository_audit/audit_bucket.yml

    - name: Check that the bucket can restore deleted objects
      fraiseql.resilience.require:
        that: needed is subset(audit.checks | selectattr('verdict', '==', 'passed') | map(attribute='name') | list)
        message: >-
          The drill did not start. It deletes both repositories, and repository 2 might not be recoverable from its bucket afterwards:
          {{ audit.checks | selectattr('name', 'in', needed) | rejectattr('verdict', '==', 'passed') | map(attribute='reason') |
          join('; ') }}. Nothing was deleted
        next_playbook: repository_audit
        changed: true
      vars:
        needed: [versioning, object_lock, writer_rights, history]

    # The object store records times in whole seconds.
    - name: Let the probe clients write for some seconds
      ansible.builtin.wait_for:
        timeout: 2
      delegate_to: localhost
      vars:
        ansible_become: false

    - name: Record the time of the attack on both repositories
      fraiseql.resilience.rto_timer:
        mark: fault
        detail: both repositories are destroyed with the cluster's key

    - name: Destroy both repositories as ransomware would
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: ransom.yml
      vars:
        lab_stanza: "{{ stanza }}"
        lab_repository_host: "{{ repository }}"
        lab_writer: "{{ pgbackrest_repositories | last }}"

    - name: Let the probe clients write for some seconds
      ansible.builtin.wait_for:
        timeout: "{{ resilience_drill_steady_seconds | default(3) | int }}"
      delegate_to: localhost
      vars:
        ansible_become: false

    - name: Read to which times the attacked repositories can still restore
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ stanza }}"
      delegate_to: "{{ repository }}"
      register: destroyed

    - name: Check repository 2 after the simulated attack
      ansible.builtin.include_tasks: ../../tasks/repository_audit/audit_bucket.yml
      vars:
        audit_window: "{{ destroyed }}"

    - name: Record when the attack was detected
      fraiseql.resilience.rto_timer:
        mark: detected
        detail: "{{ audit.checks | selectattr('name', '==', 'history') | map(attribute='reason') | first }}"

    - name: Detect which runbook matches the fault
      ansible.builtin.include_tasks: ../../practice/tasks/check_detection.yml
      when: resilience_drill_recognise | default(false) | bool

    - name: Store the time and the repository for the recovery in a variable
      ansible.builtin.set_fact:
        resilience_repository_before: "{{ audit.damaged_since | default('', true) }}"
        resilience_restore_repo: "2"
        ransom: "{{ lab_ransom.stdout | from_json }}"
        ransom_found:
          nothing_left: "{{ destroyed.windows | length == 0 }}"
          damaged: "{{ audit.damaged | default(0, true) }}"
