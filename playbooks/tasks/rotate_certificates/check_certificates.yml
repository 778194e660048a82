---
# Included on a host. Checks which certificate its services use. Needs: directory, address. May have: good_for_days; looks_again, if no
# service was reloaded just now. Registers: shown.
- name: rotate_certificates | check_certificates | Check the certificate that each service presents
  fraiseql.resilience.certificate_info:
    cert: "{{ directory }}/host.crt"
    key: "{{ directory }}/host.key"
    ca: "{{ directory }}/ca.crt"
    address: "{{ address }}"
    min_days: "{{ good_for_days | default(0) }}"
    served: >-
      {{ ([{'port': resilience_postgresql_port | default(5432), 'protocol': 'postgres'}] if member else [])
         + ([{'port': patroni_rest_port | default(8009), 'protocol': 'tls'}] if member and patroni else [])
         + ([{'port': pgbackrest_port | default(8432), 'protocol': 'tls'}]
            if member or 'resilience_repositories_' ~ resilience_cluster in group_names else [])
         + ([{'port': gateway_port | default(6432), 'protocol': 'postgres'}]
            if 'resilience_gateways_' ~ resilience_cluster in group_names else [])
         + ([{'port': etcd_client_port | default(2379), 'protocol': 'tls'}]
            if patroni and resilience_etcd_group | default('etcd') in group_names else []) }}
  vars:
    patroni: "{{ resilience_ha_engine | default('manual') == 'patroni' and not resilience_patroni_config | default('') }}"
    member: "{{ 'resilience_members_' ~ resilience_cluster in group_names }}"
  register: shown
  until: shown.verdict | default('unknown') == 'passed'
  retries: "{{ looks_again | default(10) }}"
  delay: 1
