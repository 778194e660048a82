---
__etcd_members: "{{ groups[resilience_etcd_group] | default([]) | select('in', groups[resilience_cluster]) }}"
__etcd_address: "{{ __resilience_place }}"
# <name>=<URL> of each etcd host, for ETCD_INITIAL_CLUSTER.
__etcd_initial_cluster: >-
  {%- for host in __etcd_members -%}
  {%- set address = hostvars[host].resilience_address | default(host) -%}
  {{ '' if loop.first else ',' }}{{ host }}=https://{{ '[' ~ address ~ ']' if ':' in address else address }}:{{ etcd_peer_port }}{%- endfor -%}
__etcd_environment:
  ETCDCTL_API: "3"
  ETCDCTL_CACERT: "{{ __resilience_tls }}/ca.crt"
  ETCDCTL_CERT: "{{ __resilience_tls }}/host.crt"
  ETCDCTL_KEY: "{{ __resilience_tls }}/host.key"
  ETCDCTL_ENDPOINTS: "https://{{ __etcd_address }}:{{ etcd_client_port }}"
