---
# Purpose, examples and inputs: acknowledge.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Acknowledge the alert on all observers
  # Each observer has an Alertmanager of its own.
  hosts: "resilience_observers_{{ resilience_cluster | default('') }}"
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Acknowledge the alert or report the error
      vars:
        address: "{{ resilience_host.place }}"
        tls: "{{ resilience_host.tls.directory }}"
      block:
        - name: Acknowledge the alert
          fraiseql.resilience.acknowledgement:
            url: "https://{{ address }}:{{ resilience_host.settings.monitoring_alertmanager_port }}"
            cluster: "{{ resilience_cluster }}"
            alert: "{{ resilience_alert | default(omit) }}"
            author: >-
              {{ resilience_requester | default(awx_user_name) | default(lookup('env', 'SUDO_USER'))
                 | default(lookup('env', 'USER'), true) }}
            ca: "{{ tls }}/ca.crt"
            cert: "{{ tls }}/host.crt"
            key: "{{ tls }}/host.key"
          register: taken
      rescue:
        - name: Report why the alert cannot be acknowledged on this observer
          ansible.builtin.debug:
            var: taken.msg

- name: Show what was acknowledged
  hosts: localhost
  gather_facts: false
  vars:
    answers: >-
      {{ resilience_layout.observers | map('extract', hostvars) | selectattr('taken', 'defined')
         | map(attribute='taken') }}
    acknowledged: "{{ answers | selectattr('alert', 'defined') | selectattr('alert') }}"
    reasons: "{{ answers | selectattr('msg', 'defined') | map(attribute='msg') | unique }}"
  tasks:
    # The observer's error already names the next command.
    - name: Check that the alert is acknowledged on at least one observer
      ansible.builtin.assert:
        that: acknowledged | length > 0 or reasons | length == 0
        fail_msg: "{{ reasons | join('; ') }}"
        quiet: true

    - name: Check that the alert fires
      fraiseql.resilience.require:
        that: acknowledged | length > 0
        message: >-
          {{ resilience_alert | default('No alert') }} of {{ resilience_cluster }} {{ 'does not fire' if resilience_alert is defined else 'fires' }},
          so there is nothing to acknowledge
        next_playbook: status

    - name: Show until when the alert is acknowledged
      ansible.builtin.debug:
        msg:
          - >-
            {{ acknowledged[0].alert }} of {{ resilience_cluster }} is acknowledged until {{ acknowledged[0].ends_at }}.{{
            ' Acknowledged before by ' ~ acknowledged[0].before ~ '.' if acknowledged[0].before else '' }}
          - "Next: run the playbook detect to find the runbook. To extend the acknowledgement, run this command again."
      register: result_lines
