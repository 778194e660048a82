---
__etcd_environment:
  ETCDCTL_API: "3"
  ETCDCTL_CACERT: "{{ resilience_host.tls.ca }}"
  ETCDCTL_CERT: "{{ resilience_host.tls.cert }}"
  ETCDCTL_KEY: "{{ resilience_host.tls.key }}"
  ETCDCTL_ENDPOINTS: "https://{{ resilience_host.place }}:{{ etcd_client_port }}"
# What each host of etcd has said about itself. A host that is not in this run has its data.
__etcd_states: "{{ resilience_layout.etcd | map('extract', hostvars) | map(attribute='__etcd_there.stdout_lines', default=['member']) }}"
__etcd_has_majority: "{{ 2 * __etcd_states | select('contains', 'member') | length > resilience_layout.etcd | length }}"
# The host's own line comes first, so that its file does not change.
__etcd_token: >-
  {{ (__etcd_there.stdout_lines | default([]) + __etcd_states | flatten) | select('match', 'ETCD_INITIAL_CLUSTER_TOKEN=') | first
     | default(__etcd_new_token) }}
