---
# Send a message marked TEST to every receiver of a cluster's alerts. The playbook fails if a receiver does not accept it.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../plays/known_cluster.yml

- name: Test the receivers of alerts
  hosts: "resilience_observers_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Check that the cluster has monitoring
      fraiseql.resilience.require:
        that: resilience_layout.monitoring
        message: "Alerts of {{ resilience_cluster }} have no receivers, because resilience_monitoring is false"
        kind: input
        next_step: set resilience_monitoring and monitoring_receivers, and run the playbook site

    - name: Send a TEST message to every receiver of alerts
      ansible.builtin.include_role:
        name: fraiseql.resilience.monitoring
        tasks_from: receivers.yml
      vars:
        __monitoring_again: true

    - name: Show that the receivers have the message
      ansible.builtin.debug:
        msg: "Each receiver {{ 'would get' if ansible_check_mode else 'has accepted' }} a TEST message from {{ inventory_hostname }}"
      register: result_lines
