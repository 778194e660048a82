---
# Stop the health agent of a standby.
- name: "Inject the fault: stop the health agent of a standby"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Stop the health agent and its socket on a standby
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: agent_down
        host: "{{ standby }}"
        detail: "the health agent of {{ standby }} is stopped"
        made: systemctl stop resilience-health.socket resilience-health.service
        undone: systemctl start resilience-health.socket resilience-health.service
        standby: "{{ cluster.members | map(attribute='name') | reject('==', cluster.primary) | last }}"
