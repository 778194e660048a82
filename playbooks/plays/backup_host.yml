---
# Finds the host that writes backups: the repository host, or else the primary. Sets on localhost: backing_up, a list with that host.
- name: Find the primary if the cluster has no repository host
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster
      when: not resilience_layout.repository_host

    - name: Check that the cluster has a primary
      fraiseql.resilience.require:
        that: cluster.primary is not none
        message: "{{ resilience_cluster }} has no primary, which must write to the repositories"
        next_playbook: detect
      when: not resilience_layout.repository_host

    - name: Store in a variable which host takes the backup
      ansible.builtin.set_fact:
        backing_up: ["{{ resilience_layout.repository_host or cluster.primary }}"]
      delegate_to: localhost
      delegate_facts: true
