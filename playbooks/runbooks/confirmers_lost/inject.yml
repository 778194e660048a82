---
# Stop the standbys in the primary's region, then pg_receivewal. No host is left that can confirm a commit.
- name: "Inject the fault: stop all synchronous standbys"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Stop each standby in the primary's region
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: confirmers_lost
        host: "{{ standby.name }}"
        detail: "{{ standby.name }} is stopped"
        made: systemctl stop "$(jq --raw-output .unit /etc/fraiseql-resilience/member.json)"
        undone: systemctl start "$(jq --raw-output .unit /etc/fraiseql-resilience/member.json)"
      loop: "{{ cluster.members | rejectattr('name', '==', cluster.primary) | selectattr('region', '==', region) }}"
      loop_control:
        loop_var: standby
        label: "{{ standby.name }}"

    - name: Stop pg_receivewal
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: confirmers_lost
        host: "{{ repository }}"
        detail: "pg_receivewal on {{ repository }} is stopped, too"
        made: systemctl stop resilience-receivewal.service
        undone: systemctl start resilience-receivewal.service
        repository: "{{ resilience_layout.repository_host }}"
  vars:
    region: "{{ (cluster.members | selectattr('name', '==', cluster.primary) | first).region }}"
