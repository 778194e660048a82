---
- name: check | Wait until Prometheus has scraped every target
  ansible.builtin.uri:
    url: "https://{{ resilience_host.place }}:{{ monitoring_prometheus_port }}/api/v1/targets?state=active"
    ca_path: "{{ resilience_host.tls.ca }}"
    client_cert: "{{ resilience_host.monitoring_tls.cert }}"
    client_key: "{{ resilience_host.monitoring_tls.key }}"
    timeout: 5
  register: __monitoring_silent
  # Until Prometheus has scraped a target, its health is unknown.
  until: >-
    __monitoring_silent is succeeded and __monitoring_silent.json.data.activeTargets | length > 0
    and __monitoring_silent.json.data.activeTargets | rejectattr('health', '==', 'up')
      | rejectattr('labels.instance', 'in', __monitoring_excused | default([])) | list | length == 0
  retries: 30
  delay: 2
  when: __monitoring_is_observer | bool and not ansible_check_mode
