---
# The fault of the drill primary_host_lost: a host and its disks are gone at once. run.yml creates a new host.
- name: host_lost | Check that the host belongs to this lab
  fraiseql.resilience.require:
    that: lab_lost_host in lab_hosts
    message: >-
      The lab has no host "{{ lab_lost_host }}". Possible: {{ lab_hosts | join(', ') }}
    kind: input

- name: host_lost | Kill the lab's host and remove its disks
  ansible.builtin.command:
    argv: [podman, rm, --force, --time=0, --volumes, "{{ lab_name }}-{{ lab_lost_host }}"]
  become: "{{ lab_become }}"
  environment: "{{ lab_environment }}"
  delegate_to: localhost
  changed_when: true
