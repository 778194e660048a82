---
# Show the status of many clusters on one page, sorted by what needs attention first. Each cluster gets the checks of the playbook status.
#
#   ansible-playbook fraiseql.resilience.fleet_status --forks 25
#   … -e resilience_clusters=orders,shop_*      only these clusters; all by default
#   … -e resilience_fleet_directory=pages       where fleet-status.html and fleet-status.json go; the evidence directory by default
#   … -e resilience_fleet_task_timeout=600      seconds that a host has for each task; 300 by default
#
# The playbook fails unless every cluster has passed. A cluster that cannot be read is unknown.
- name: Choose the clusters and group their hosts
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Choose the clusters of the fleet
      fraiseql.resilience.fleet:
        state: chosen
        clusters: "{{ resilience_clusters | default(omit) }}"
      register: chosen

    - name: Group the hosts by cluster and function
      ansible.builtin.add_host:
        name: "{{ item.name }}"
        groups: "{{ item.groups }}"
        resilience_cluster: "{{ item.cluster }}"
      loop: "{{ chosen.hosts }}"
      loop_control:
        label: "{{ item.name }}"
      changed_when: false

- name: Read the state of each cluster from its observers
  hosts: "{{ groups | select('match', 'resilience_observers_') | list }}"
  gather_facts: false
  ignore_unreachable: true
  # Without it, a frozen host would hold up all clusters for ever.
  timeout: &task_timeout "{{ resilience_fleet_task_timeout | default(300) }}"
  tasks:
    - name: Read the cluster's state
      ansible.builtin.import_tasks: tasks/status_observed.yml

- name: Read the recovery window of each cluster
  hosts: "{{ groups | select('match', 'resilience_repositories_') | list }}"
  gather_facts: false
  ignore_unreachable: true
  timeout: *task_timeout
  tasks:
    - name: Read the recovery window and the forecast
      ansible.builtin.import_tasks: tasks/status_stored.yml

- name: Judge the status of each cluster
  # The control node judges. The first observer only lends its variables, so it may be unreachable.
  hosts: "{{ groups | select('match', 'resilience_observer_') | list }}"
  gather_facts: false
  vars:
    status_shown: false
  tasks:
    - name: Judge the cluster's status, or keep the error for the summary
      block:
        - name: Judge the cluster's status
          ansible.builtin.import_tasks: tasks/status_judged.yml
      rescue:
        - name: Keep the error for the summary
          ansible.builtin.set_fact:
            ready: {msg: "{{ ansible_failed_result.msg }}"}

- name: Show the status of the fleet
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Summarise the status of all clusters
      ansible.builtin.import_tasks: tasks/fleet_summarised.yml
      vars:
        fleet_state: summarised
