---
__fast_failover_user: resilience-fencer
__fast_failover_program: /usr/local/lib/fraiseql-resilience/fast_failover
__fast_failover_key: /etc/fraiseql-resilience/fast_failover.key
__fast_failover_directory: /var/lib/fraiseql-resilience-fast-failover
__fast_failover_fences: "{{ 'observers' in resilience_host.functions }}"
__fast_failover_hosts: "{{ (resilience_layout.members + resilience_layout.gateways + resilience_layout.observers) | unique | sort }}"
__fast_failover_agents: "{{ resilience_layout.members | map('extract', hostvars) | map(attribute='resilience_fence_agent', default={}) }}"
# Agents outside of /usr do not come from a package, so the role copies them from the control node to this folder.
__fast_failover_copies: /usr/local/lib/fraiseql-resilience/fence_agents
# Content of /etc/fraiseql-resilience/fast_failover.json.
__fast_failover_settings:
  cluster: "{{ resilience_cluster }}"
  host: "{{ inventory_hostname }}"
  members: "{{ resilience_layout.members | sort }}"
  gateways: "{{ resilience_layout.gateways }}"
  # A host that answers on any of these ports is not silent.
  hosts: >-
    {{ dict(__fast_failover_hosts | zip(resilience_layout | fraiseql.resilience.of_hosts(__fast_failover_hosts,
         address='address', witness='fast_failover_port', postgresql='resilience_postgresql_port', ssh='ssh_port'))) }}
  fencing: "{{ __fast_failover_fencing if __fast_failover_fences else none }}"
# Only observers get these secrets.
__fast_failover_fencing:
  agents: "{{ dict(resilience_layout.members | zip(__fast_failover_agents)) }}"
  copies: "{{ __fast_failover_copies }}"
  timeout: "{{ fast_failover_agent_seconds | int }}"
  patroni_port: "{{ resilience_layout.hosts[resilience_layout.members[0]].settings.patroni_rest_port }}"
  directory: "{{ __fast_failover_directory }}"
  key: "{{ __fast_failover_key }}"
  etcd:
    hosts: "{{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.etcd, '{place}:{etcd_client_port}') }}"
    cacert: "{{ resilience_host.tls.ca }}"
    cert: "{{ resilience_host.monitoring_tls.cert }}"
    key: "{{ resilience_host.monitoring_tls.key }}"
    username: fencer
    password: "{{ __resilience_fencer_password }}"
