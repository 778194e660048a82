---
# Included once for all hosts, in check mode. Needs: observer. The alerts ConfigurationDrifts and ConfigurationCheckOld read these metrics.
- name: configure | report_drift | Check that the cluster has monitoring
  fraiseql.resilience.require:
    that: hostvars[observer].resilience_monitoring | default(false) | bool
    message: resilience_configure_report raises an alert, but resilience_monitoring is false for {{ observer }}
    kind: input
    next_step: set resilience_monitoring and monitoring_receivers in the inventory, and run the playbook site

- name: configure | report_drift | Write the metrics about the comparison with the inventory
  fraiseql.resilience.files:
    files:
      - dest: "{{ hostvars[observer].backup_metrics_directory | default('/var/lib/prometheus/node-exporter') }}/resilience_configuration.prom"
        content: |
          # HELP resilience_configuration_differs 1 if the host differs from the inventory, has an error, or cannot be reached.
          # TYPE resilience_configuration_differs gauge
          {% for host in ansible_play_hosts_all %}
          resilience_configuration_differs{host="{{ host }}"} {{
            (host not in ansible_play_hosts or hostvars[host].configure_refused is defined or hostvars[host].configure_missing | length > 0
             or 'postgresql' in hostvars[host].configure_roles | default([])
             and hostvars[host].configure_listed.unexpected | default(['unknown']) | length > 0
             or hostvars[host].ansible_facts.resilience_differs | default(false)) | int }}
          {% endfor %}
          # HELP resilience_configuration_checked_timestamp_seconds When the hosts were compared with the inventory.
          # TYPE resilience_configuration_checked_timestamp_seconds gauge
          resilience_configuration_checked_timestamp_seconds {{ now().timestamp() | int }}
        owner: prometheus
        group: prometheus
  delegate_to: "{{ observer }}"
  check_mode: false
  changed_when: false
