---
# The primary's region is lost with its repository host, and so are the disks of the members in the other region. Only the object store is
# left. Expected: the cluster is restored in the other region from the object store, and the rows that had not arrived there are counted.
# Then the lost region gets new hosts, and the primary returns to it without a failed transaction.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml

- name: Kill every host except the object store
  ansible.builtin.import_playbook: ../../runbooks/cross_region_restore/inject.yml

- name: Create new hosts in the other region for the lost members
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Create and start new hosts for the lost members
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: run.yml
      vars:
        lab_wanted_hosts: "{{ hostvars[observer].members_elsewhere }}"
        observer: "{{ resilience_layout.observer }}"

- name: Restore the cluster in the other region
  ansible.builtin.import_playbook: ../../restore.yml

- name: Create new hosts in the lost region
  ansible.builtin.import_playbook: ../start_hosts.yml

- name: Set up PostgreSQL, backups and monitoring on the new hosts
  ansible.builtin.import_playbook: ../../site.yml
  vars:
    resilience_site_trial: false

- name: Rejoin new members and archive WAL to the new repository host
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
        required_phases: [t3, t4, t9, t10, t11]
        not_tested:
          - "The loss of the object store together with the region, or the loss of its objects"
          - "How long it takes to get new hosts"

- name: Move the primary back to its region
  ansible.builtin.import_playbook: ../../failback.yml
