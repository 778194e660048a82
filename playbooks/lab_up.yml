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
  tasks:
    - name: Show the inventory of the lab
      ansible.builtin.debug:
        msg: "The lab runs. Next: run the playbook site with the inventory {{ lab_path }}/inventory.yml"
      register: result_lines
      when: not ansible_check_mode
