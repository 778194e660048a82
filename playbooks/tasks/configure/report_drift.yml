---
# Included once for all hosts, in check mode. Needs: observer, trial. The alerts ConfigurationDrifts and ConfigurationCheckOld read these metrics.
- name: configure | report_drift | Check that the cluster has monitoring
  fraiseql.resilience.require:
    that: resilience_layout.monitoring
    message: resilience_configure_report raises an alert, but resilience_monitoring is false for {{ observer }}
    kind: input
    next_step: set resilience_monitoring and monitoring_receivers in the inventory, and run the playbook site

- name: configure | report_drift | Write the metrics about the comparison with the inventory
  fraiseql.resilience.files:
    files:
      - dest: "{{ resilience_layout.hosts[observer].settings.backup_metrics_directory }}/resilience_configuration.prom"
        content: |
          # HELP resilience_configuration_differs 1 if the host differs from the inventory, has an error, or cannot be reached.
          # TYPE resilience_configuration_differs gauge
          {% for host, differs in trial.differs.items() %}
          resilience_configuration_differs{host="{{ host }}"} {{ differs | int }}
          {% endfor %}
          # HELP resilience_configuration_checked_timestamp_seconds When the hosts were compared with the inventory.
          # TYPE resilience_configuration_checked_timestamp_seconds gauge
          resilience_configuration_checked_timestamp_seconds {{ now().timestamp() | int }}
        owner: prometheus
        group: prometheus
  delegate_to: "{{ observer }}"
  check_mode: false
  changed_when: false
