---
# Included on the observer after a recovery whose outage was not measured. Checks that clients can write through the gateway and that no
# row is lost. The evidence says what was not measured. Needs: required_phases, not_tested.
- name: common | prove_service | Start probe clients, or report that they cannot commit
  block:
    - name: common | prove_service | Start probe clients that write to the cluster
      ansible.builtin.include_tasks: start_probe.yml
      vars:
        # If this run is killed, the next run may have nothing to do and would not stop these clients.
        longest_seconds: 60
  rescue:
    - name: common | prove_service | Report that clients cannot commit through the gateway
      fraiseql.resilience.require:
        that: false
        message: >-
          {{ cluster.primary }} is primary, but clients could not commit through the gateway:
          {{ ansible_failed_result.problem | default(ansible_failed_result.msg) }}
        next_playbook: detect
        changed: true

- name: common | prove_service | Let the probe clients write for some seconds
  ansible.builtin.wait_for:
    timeout: 3
  delegate_to: localhost
  vars:
    ansible_become: false

- name: common | prove_service | Check that no row of the probe clients is lost, and sign the evidence
  ansible.builtin.include_tasks: judge.yml
  vars:
    outage_watched: false
    outage_expected: false
    failures_allowed: false
