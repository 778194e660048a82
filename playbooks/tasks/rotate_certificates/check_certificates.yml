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
    served: "{{ resilience_host.roles | select('in', services) | reject('in', not_ours) | map('extract', services) }}"
  vars:
    services:
      postgresql: {port: "{{ resilience_host.settings.resilience_postgresql_port }}", protocol: postgres}
      patroni: {port: "{{ resilience_host.settings.patroni_rest_port }}", protocol: tls}
      pgbackrest: {port: "{{ resilience_host.settings.pgbackrest_port }}", protocol: tls}
      gateway: {port: "{{ resilience_host.settings.gateway_port }}", protocol: postgres}
      etcd: {port: "{{ resilience_host.settings.etcd_client_port }}", protocol: tls}
    not_ours: >-
      {{ (['patroni', 'etcd'] if resilience_host.settings.resilience_patroni_config else [])
         + ([] if resilience_layout.repository_host else ['pgbackrest']) }}
  register: shown
  until: shown.verdict | default('unknown') == 'passed'
  retries: "{{ looks_again | default(10) }}"
  delay: 1
