---
# Start the application on every host, now and after each boot, and wait until it is ready. A running application is not restarted.
#
#   ansible-playbook fraiseql.resilience.runbooks.application_crashed.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.application_crashed.respond -e resilience_cluster=orders -e resilience_confirm=orders
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: application_crashed
    needed_functions: [applications]

# If a host cannot be reached, the application still starts on the others.
- name: Start the application on every host
  hosts: "resilience_applications_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Start the application
      ansible.builtin.systemd_service:
        name: "{{ application_service }}.service"
        state: started
        enabled: true
      register: unit

    - name: Show whether the application would be started
      ansible.builtin.debug:
        msg: "{{ application_service }}.service on {{ inventory_hostname }} {{ 'would be started' if unit is changed else 'runs' }}"
      when: ansible_check_mode

    - name: Wait until the application is ready
      ansible.builtin.uri:
        url: "{{ application_readiness_url }}"
        timeout: 5
        use_proxy: false
      register: answer
      until: answer is succeeded
      retries: "{{ resilience_host.settings.application_ready_seconds }}"
      delay: 1
      when: not ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: application_crashed
