---
- name: check | Wait until etcd has a quorum
  ansible.builtin.uri:
    url: "https://{{ __etcd_address }}:{{ etcd_client_port }}/health"
    ca_path: "{{ __resilience_tls }}/ca.crt"
    client_cert: "{{ __resilience_tls }}/host.crt"
    client_key: "{{ __resilience_tls }}/host.key"
    timeout: 5
    use_proxy: false
  register: __etcd_health
  until: __etcd_health is succeeded
  retries: "{{ etcd_start_timeout_seconds }}"
  delay: 1
