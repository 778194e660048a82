---
# Included on the restored member if Patroni manages the cluster. Removes the old state of the cluster from etcd, and starts the cluster
# again with the restored member.
- name: engine_patroni | start_restored | Remove the old cluster's state from etcd
  fraiseql.resilience.patroni:
    state: forgotten
    fenced: "{{ hostvars.localhost.restoring.fenced | default([]) }}"
    # The lock of any other member must expire.
    timeout: "{{ resilience_host.settings.patroni_ttl_seconds + 40 }}"

- name: engine_patroni | start_restored | Allow Patroni to start on the member
  fraiseql.resilience.fencing:
    member: "{{ inventory_hostname }}"
    method: host
    state: unfenced

# Clients should not wait for the role.
- name: engine_patroni | start_restored | Start Patroni on the restored member
  fraiseql.resilience.units:
    names: ["{{ resilience_host.settings.resilience_patroni_unit }}"]

- name: engine_patroni | start_restored | Complete the setup of Patroni on the restored member
  ansible.builtin.include_role:
    name: fraiseql.resilience.patroni
  vars:
    resilience_ha_engine: patroni
