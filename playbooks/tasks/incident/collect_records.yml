---
# Included on each observer when an incident is closed. Needs: period, the result of state=collected. Registers: record, fired, silenced.
- name: incident | collect_records | Read the observer's availability record or report the error
  block:
    - name: incident | collect_records | Read the observer's availability record
      fraiseql.resilience.availability_record:
      register: record
  rescue:
    - name: incident | collect_records | Report why the availability record cannot be read
      ansible.builtin.debug:
        var: record.msg

- name: incident | collect_records | Ask the observer's monitoring or report the error
  when: resilience_layout.monitoring
  vars:
    address: "{{ resilience_host.place }}"
    tls: "{{ resilience_host.tls.directory }}"
    fired_alerts: ALERTS{alertstate="firing",severity!="none"}
  module_defaults:
    ansible.builtin.uri:
      ca_path: "{{ tls }}/ca.crt"
      client_cert: "{{ tls }}/host.crt"
      client_key: "{{ tls }}/host.key"
      timeout: 10
  block:
    - name: incident | collect_records | Read from Prometheus which alerts fired
      ansible.builtin.uri:
        url: >-
          https://{{ address }}:{{ resilience_host.settings.monitoring_prometheus_port }}/api/v1/query_range?query={{ fired_alerts | urlencode
          }}&start={{ period.begin }}&end={{ period.end }}&step={{ period.step }}
      register: fired
      # Ansible skips this module in check mode, even if it only reads.
      check_mode: false

    - name: incident | collect_records | Read from Alertmanager who acknowledged alerts
      ansible.builtin.uri:
        url: "https://{{ address }}:{{ resilience_host.settings.monitoring_alertmanager_port }}/api/v2/silences"
      register: silenced
      check_mode: false
  rescue:
    - name: incident | collect_records | Report why the observer's monitoring does not answer
      ansible.builtin.debug:
        msg: "{{ silenced.msg | default(fired.msg) | default('no answer', true) }}"
