---
# Stop PgBouncer on every gateway, so that clients cannot reach the healthy primary.
- name: "Inject the fault: stop PgBouncer on every gateway"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Stop PgBouncer on the gateway
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: gateway_down
        host: "{{ gateway }}"
        detail: "PgBouncer on {{ gateway }} is stopped"
        made: systemctl stop pgbouncer.service
        undone: systemctl start pgbouncer.service
      loop: "{{ resilience_layout.gateways }}"
      loop_control:
        loop_var: gateway
