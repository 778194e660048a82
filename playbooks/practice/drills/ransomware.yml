---
# An attacker with the cluster's key overwrites and deletes both repositories while clients write. Expected: the damage is detected, with
# its time. The attacker could not destroy any version of an object. The second repository is restored from these versions, the cluster is
# restored from it, and no acknowledged row is lost.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml

- name: Destroy both repositories as ransomware would
  ansible.builtin.import_playbook: ../../runbooks/ransomware/inject.yml

- name: Recover repository 2 from older object versions
  ansible.builtin.import_playbook: ../../repository_restore.yml

- name: Create repository 1 again
  ansible.builtin.import_playbook: ../../site.yml
  vars:
    resilience_site_trial: false

- name: Restore the cluster from repository 2
  ansible.builtin.import_playbook: ../../restore.yml

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Audit the bucket of repository 2 again
      ansible.builtin.include_tasks: ../../tasks/repository_audit/audit_bucket.yml

    - name: Judge the drill and sign its evidence
      ansible.builtin.include_tasks: ../../tasks/common/judge.yml
      vars:
        outage_expected: true
        failures_allowed: true
        required_phases: [t9, t10, t11]
        destroyed_count: "{{ ransom.overwritten + ransom.deleted }}"
        more_checks:
          - name: ransomware_was_noticed
            verdict: "{{ 'passed' if ransom_found.nothing_left | bool and ransom_found.damaged | int > 0 else 'failed' }}"
            reason: >-
              of {{ destroyed_count }} destroyed objects, {{ ransom_found.damaged }} were found as damage, and the others had expired; what
              can be restored was told as {{ 'nothing' if ransom_found.nothing_left | bool else 'something' }}
          - name: no_version_could_be_destroyed
            verdict: "{{ 'passed' if ransom.refused | sort == ['delete_bucket', 'delete_versions', 'suspend_versioning'] else 'failed' }}"
            reason: "refused with the stolen key: {{ ransom.refused | join(', ') or 'nothing' }}"
          - name: repository_is_back
            verdict: "{{ 'passed' if audit.damaged == 0 and brought_back.objects | int > 0 else 'failed' }}"
            reason: "{{ brought_back.objects }} objects came back; {{ audit.checks | selectattr('name', '==', 'history')
                     | map(attribute='reason') | first }}"
          - name: restored_from_the_second_repository
            verdict: "{{ 'passed' if planned.repo | string == '2' else 'failed' }}"
            reason: "the cluster was restored from repository {{ planned.repo }}"
        not_tested:
          - "How to revoke the stolen key, and how to give the cluster a new one"
          - "The theft of the owner's key, or the loss of the object store"
          - "An attacker who waits until the object lock expires"
