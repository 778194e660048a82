---
# Purpose, examples and inputs: lab_down.meta.yml
- name: Remove the lab from this machine
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Remove the hosts, networks and files of the lab
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: remove

    - name: Show that the lab is removed
      ansible.builtin.debug:
        msg: The lab is removed. Its container image stays
      register: result_lines
      when: not ansible_check_mode
