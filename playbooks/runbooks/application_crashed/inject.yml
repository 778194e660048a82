---
# Stop the application on one host. The database stays healthy.
- name: "Inject the fault: stop the application on one host"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Stop the application on one host
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: application_crashed
        host: "{{ resilience_layout.applications | last }}"
        detail: "{{ unit }} on {{ host }} is stopped"
        made: systemctl stop {{ unit }}
        undone: systemctl start {{ unit }}
        unit: "{{ hostvars[host].application_service }}.service"
