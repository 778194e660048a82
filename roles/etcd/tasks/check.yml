---
- name: check | Wait until etcd has a quorum
  ansible.builtin.uri:
    url: "https://{{ resilience_host.place }}:{{ etcd_client_port }}/health"
    ca_path: "{{ resilience_host.tls.ca }}"
    client_cert: "{{ resilience_host.tls.cert }}"
    client_key: "{{ resilience_host.tls.key }}"
    timeout: 5
    use_proxy: false
  register: __etcd_health
  until: __etcd_health is succeeded
  retries: "{{ etcd_start_timeout_seconds }}"
  delay: 1
