---
# The primary's host is lost with its disks, without a warning. Expected: no acknowledged row is lost.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml

- name: Kill the primary's host and remove its disks
  ansible.builtin.import_playbook: ../../runbooks/primary_host_lost/inject.yml

- name: Fail over to a standby
  ansible.builtin.import_playbook: ../../failover.yml

- name: Create a new host for the lost primary
  ansible.builtin.import_playbook: ../start_hosts.yml

- name: Rejoin the missing members
  ansible.builtin.import_playbook: ../../rejoin.yml

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Judge the drill and sign its evidence
      ansible.builtin.include_tasks: ../../tasks/common/judge.yml
      vars:
        outage_expected: true
        failures_allowed: true
        # Patroni does not fence: a primary that cannot renew its lease demotes itself.
        required_phases: "{{ ['t3', 't9', 't10', 't11'] + (['t4'] if cluster.engine == 'manual' else []) }}"
        not_tested:
          - "A host that is cut off but alive, frozen, or on frozen storage"
          - "The loss of a whole region"
