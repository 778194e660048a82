---
# Purpose, examples and inputs: lab_up.meta.yml
- name: Create and start the hosts of the lab
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  roles:
    - role: fraiseql.resilience.lab
