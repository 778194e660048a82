---
- name: check | Wait until Prometheus has scraped every target
  ansible.builtin.uri:
    url: "https://{{ __resilience_place }}:{{ monitoring_prometheus_port }}/api/v1/targets?state=active"
    ca_path: "{{ __monitoring_tls }}/ca.crt"
    client_cert: "{{ __monitoring_tls }}/host.crt"
    client_key: "{{ __monitoring_tls }}/host.key"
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
