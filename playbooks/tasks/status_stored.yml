---
# Imported on each repository host by status and fleet_status. Registers: window, forecast.
- name: status_stored | Read the recovery window of the repositories or report the error
  vars:
    resilience_objectives_default: {rto_seconds: 3600, rpo_seconds: 300}
  block:
    - name: status_stored | Read the recovery window of the repositories
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_stanza | default(resilience_cluster) }}"
      register: window

    - name: status_stored | Forecast how long a restore of the cluster takes
      fraiseql.resilience.recovery_forecast:
        stanza: "{{ resilience_stanza | default(resilience_cluster) }}"
        objectives: "{{ resilience_objectives | default(resilience_objectives_default) }}"
        windows: "{{ window.windows }}"
      register: forecast
      when: window is reachable
  rescue:
    - name: status_stored | Report why the repositories cannot be read
      ansible.builtin.debug:
        msg: "{{ forecast.msg | default(window.msg) }}"
