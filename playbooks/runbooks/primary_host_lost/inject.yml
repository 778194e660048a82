---
# Destroy the primary's host and its disks, without a warning.
- name: Check that the cluster belongs to a lab
  ansible.builtin.import_playbook: ../lab_only.yml

- name: "Inject the fault: kill the primary's host and remove its disks"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Kill the primary's host and remove its disks
      ansible.builtin.include_tasks: ../../practice/tasks/lose_primary.yml
      vars:
        fault: host_lost
        detail: host killed, disks removed
