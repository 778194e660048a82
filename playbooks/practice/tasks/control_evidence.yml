---
# Verifies evidence whose report was edited to show a better RTO. Needs: control_sample, expected. Sets: looked.
- name: control_evidence | Create a temporary directory for a copy of the evidence
  ansible.builtin.tempfile:
    state: directory
    prefix: resilience-control-
  delegate_to: localhost
  vars:
    ansible_become: false
  register: control_copy

- name: control_evidence | Copy the evidence to the temporary directory
  ansible.builtin.copy:
    src: "{{ control_sample }}/"
    dest: "{{ control_copy.path }}/evidence"
    mode: preserve
  delegate_to: localhost
  vars:
    ansible_become: false

- name: control_evidence | Change the RTO in the copied evidence to test the verification
  ansible.builtin.replace:
    path: "{{ control_copy.path }}/evidence/report.json"
    regexp: '"rto_seconds": [^,]*'
    replace: '"rto_seconds": 0.001'
  delegate_to: localhost
  vars:
    ansible_become: false
  when: expected

- name: control_evidence | Verify the signature and checksums of the copied evidence
  fraiseql.resilience.evidence:
    state: verified
    path: "{{ control_copy.path }}/evidence"
    allowed_signers: "{{ resilience_evidence_allowed_signers }}"
  register: control_seen
  failed_when: false

- name: control_evidence | Remove the copied evidence
  ansible.builtin.file:
    path: "{{ control_copy.path }}"
    state: absent
  delegate_to: localhost
  vars:
    ansible_become: false

- name: control_evidence | Store in a variable what the check found
  ansible.builtin.set_fact:
    looked: "{{ control_seen.checks | default([{'name': 'evidence', 'verdict': 'failed', 'reason': control_seen.msg | default('')}])
                | rejectattr('verdict', '==', 'passed') }}"
