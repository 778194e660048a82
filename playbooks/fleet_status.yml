---
# Purpose, examples and inputs: fleet_status.meta.yml
- name: Choose the clusters and their hosts
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Choose the clusters of the fleet
      fraiseql.resilience.fleet:
        state: chosen
        clusters: "{{ resilience_clusters | default(omit) }}"
      register: chosen

    - name: Set resilience_cluster on hosts that lack it
      ansible.builtin.add_host:
        name: "{{ item.key }}"
        resilience_cluster: "{{ item.value }}"
      loop: "{{ chosen.hosts.nameless | dict2items }}"
      loop_control:
        label: "{{ item.key }}"
      changed_when: false

- name: Read the status of each cluster from observers and repository hosts
  hosts: "{{ hostvars.localhost.chosen.hosts.asked | default([]) }}"
  gather_facts: false
  ignore_unreachable: true
  # Without it, a frozen host would hold up all clusters for ever.
  timeout: "{{ status_seconds }}"
  vars: &cluster
    status_seconds: "{{ resilience_fleet_task_timeout | default(300) }}"
    status_shown: false
  tasks:
    - name: Read the cluster's status, or keep the error of its inventory for the summary
      block:
        - name: Describe the cluster from the inventory
          ansible.builtin.set_fact:
            resilience_layout: "{{ lookup('fraiseql.resilience.layout') }}"

        - name: Read the cluster's status
          ansible.builtin.import_tasks: tasks/status/read_status.yml
      rescue: &kept
        - name: Keep the error for the summary
          ansible.builtin.set_fact:
            ready: {msg: "{{ ansible_failed_result.msg }}"}

- name: Judge the status of each cluster
  # The control node judges. The first observer only lends its variables, so it may be unreachable.
  hosts: "{{ hostvars.localhost.chosen.hosts.first_observers | default([]) }}"
  gather_facts: false
  vars: *cluster
  tasks:
    - name: Judge the cluster's status, or keep the error for the summary
      block:
        - name: Judge the cluster's status
          ansible.builtin.import_tasks: tasks/status/judge_status.yml
          when: resilience_layout is defined
      rescue: *kept

- name: Show the status of the fleet
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Summarise the status of all clusters
      ansible.builtin.import_tasks: tasks/status/summarise_fleet.yml
      vars:
        fleet_state: summarised
