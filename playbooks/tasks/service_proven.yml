---
# Included on the observer after a recovery whose outage was not measured. Checks that clients can write through the gateway and that no
# row is lost. The evidence says what was not measured. Needs: required_phases, not_tested.
- name: service_proven | Start probe clients, or report that they cannot commit
  block:
    - name: service_proven | Start probe clients that write to the cluster
      ansible.builtin.include_tasks: clients_watched.yml
      vars:
        # If this run is killed, the next run may have nothing to do and would not stop these clients.
        longest_seconds: 60
  rescue:
    - name: service_proven | Report that clients cannot commit through the gateway
      fraiseql.resilience.require:
        that: false
        message: >-
          {{ cluster.primary }} is primary, but clients could not commit through the gateway:
          {{ ansible_failed_result.problem | default(ansible_failed_result.msg) }}
        next_playbook: detect
        changed: true

- name: service_proven | Let the probe clients write for some seconds
  ansible.builtin.wait_for:
    timeout: 3
  delegate_to: localhost
  vars:
    ansible_become: false

- name: service_proven | Check that no row of the probe clients is lost, and sign the evidence
  ansible.builtin.include_tasks: judged.yml
  vars:
    outage_watched: false
    outage_expected: false
    failures_allowed: false
