---
# Stop PostgreSQL on a standby, and keep it stopped.
- name: "Inject the fault: stop PostgreSQL on a standby"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Stop PostgreSQL on a standby
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: standby_lost
        host: "{{ drill_plan.standby }}"
        detail: "{{ drill_plan.standby }} is stopped"
        made: systemctl stop "$(member unit)"
        undone: start_member
