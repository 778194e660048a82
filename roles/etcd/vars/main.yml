---
__etcd_environment:
  ETCDCTL_API: "3"
  ETCDCTL_CACERT: "{{ resilience_host.tls.ca }}"
  ETCDCTL_CERT: "{{ resilience_host.tls.cert }}"
  ETCDCTL_KEY: "{{ resilience_host.tls.key }}"
  ETCDCTL_ENDPOINTS: "https://{{ resilience_host.place }}:{{ etcd_client_port }}"
