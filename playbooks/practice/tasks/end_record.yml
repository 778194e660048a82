---
# Included on one host. Removes what begin_record.yml has written. Needs: recorder, the drill's observer.
- name: end_record | Remove the record of the drill, and the mark of its alerts
  fraiseql.resilience.owned_files:
    files: "{{ [record] + [mark] * (resilience_layout.monitoring | int) }}"
  vars:
    record: {dest: /var/lib/fraiseql-resilience-drill, state: absent}
    mark: {dest: "{{ resilience_layout.hosts[recorder].settings.backup_metrics_directory }}/resilience_drill.prom", state: absent}
  delegate_to: "{{ recorder }}"
