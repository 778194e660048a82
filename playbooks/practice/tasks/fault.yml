---
# Included on the observer, in inject.yml of a runbook. Injects a fault on one host of the lab. The fault ends by itself after a while.
# Needs: fault (its name), host, detail, and two bash scripts for that host: made injects the fault, and undone removes it. undone may run
# twice, or without the fault. Both use the variable psql to connect to PostgreSQL.
- name: fault | Record the time of the injected fault
  fraiseql.resilience.rto_timer:
    mark: fault
    detail: "{{ detail }}"

- name: fault | Inject the fault on the lab's host
  ansible.builtin.include_role:
    name: fraiseql.resilience.lab
    tasks_from: fault.yml
  vars:
    lab_fault: "{{ fault }}"
    lab_faulty_host: "{{ host }}"
    lab_fault_made: "{{ made }}"
    lab_fault_undone: "{{ undone }}"
    psql: cd / && runuser --user=postgres -- psql -XAtq --set=ON_ERROR_STOP=1 --port={{ resilience_layout.hosts[host].settings.resilience_postgresql_port }}

- name: fault | Store the host of the injected fault in a variable
  ansible.builtin.set_fact:
    injected: "{{ injected | default([]) + [{'fault': fault, 'host': host}] }}"
