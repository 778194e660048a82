---
# Replaces the hosts that a drill has lost. The lab's keys, certificates and inventory still exist.
- name: Create or start the missing hosts of the lab
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Create or start the missing hosts of the lab
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: "{{ step }}"
      loop: [image.yml, run.yml]
      loop_control:
        loop_var: step
