---
# Start the health agent on every host that has one, now and after each boot.
#
#   ansible-playbook fraiseql.resilience.runbooks.agent_down.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.agent_down.respond -e resilience_cluster=orders -e resilience_confirm=orders
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: agent_down

# If a host cannot be reached, the other hosts are still repaired.
- name: Start the health agents of all hosts
  hosts: >-
    {{ groups['resilience_members_' ~ resilience_cluster | default('')] | default([])
       + groups['resilience_gateways_' ~ resilience_cluster | default('')] | default([])
       + groups['resilience_observers_' ~ resilience_cluster | default('')] | default([])
       + groups['resilience_applications_' ~ resilience_cluster | default('')] | default([]) }}
  gather_facts: false
  tasks:
    # Start the sockets first. Then requests wait for the agent instead of being refused.
    - name: Start the health agent and its socket
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: started
        enabled: true
      loop: [resilience-health.socket, resilience-health.service]
      register: units

    - name: Show which parts of the health agent would be started
      ansible.builtin.debug:
        msg: >-
          Services that would be started on {{ inventory_hostname }}: {{ units.results | selectattr('changed') | map(attribute='item') | join(', ')
          | default('none, the agent runs', true) }}
      when: ansible_check_mode

    - name: Wait until the health agent answers
      ansible.builtin.uri:
        url: "http://{{ health_listen_address | default('127.0.0.1', true)
          | regex_replace('^(.*:.*)$', '[\\1]') }}:{{ resilience_host.settings.health_port }}/livez"
        timeout: 2
        use_proxy: false
      register: agent
      until: agent is succeeded
      retries: 20
      delay: 1
      changed_when: false
      when: not ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: agent_down
