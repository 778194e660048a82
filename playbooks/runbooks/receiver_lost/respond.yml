---
# Start pg_receivewal on every repository host that has it. It finds the primary by itself.
#
#   ansible-playbook fraiseql.resilience.runbooks.receiver_lost.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.receiver_lost.respond -e resilience_cluster=orders -e resilience_confirm=orders
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: receiver_lost
    needed_functions: [repositories]

- name: Start pg_receivewal on every repository host
  hosts: "resilience_repositories_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Start pg_receivewal if it does not run
      fraiseql.resilience.received_wal:
        state: repaired
      register: receiver

    - name: Show whether pg_receivewal would be started
      ansible.builtin.debug:
        msg: >-
          pg_receivewal on {{ inventory_hostname }} {{ 'would be started, or set up again if the primary refuses it'
          if receiver is changed else 'runs already, or is not set up there' }}
      when: ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: receiver_lost
