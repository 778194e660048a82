---
# Stop pg_receivewal on the repository host.
- name: "Inject the fault: stop pg_receivewal"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Stop pg_receivewal
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: receiver_lost
        host: "{{ repository }}"
        detail: "pg_receivewal on {{ repository }} is stopped"
        made: systemctl stop resilience-receivewal.service
        undone: systemctl start resilience-receivewal.service
        repository: "{{ resilience_layout.repository_host }}"
