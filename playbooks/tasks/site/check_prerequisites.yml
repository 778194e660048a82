---
# Included on all hosts before the first change, if a role has work. Needs: site_look. Names the problems of all hosts together.
- name: site | check_prerequisites | Try the stores, mail servers, ports and disks
  fraiseql.resilience.prerequisites_info:
    stores: "{{ stores | map('dict2items') | map('rejectattr', 'key', 'in', hidden) | map('items2dict') }}"
    secrets: "{{ stores | map('dict2items') | map('selectattr', 'key', 'in', hidden) | map('items2dict') }}"
    coming: "{{ {resilience_host.tls.ca: __resilience_authority} }}"
    mails: "{{ trials | selectattr('part', '==', 'email_configs') | map(attribute='config') }}"
    ports: "{{ needs.ports }}"
    space: "{{ needs.space }}"
    root: "{{ __resilience_root }}"
  vars:
    needs: "{{ resilience_layout | fraiseql.resilience.host_needs(inventory_hostname, site_new_hosts, ansible_play_hosts) }}"
    hidden: [s3-key, s3-key-secret, azure-key]
    stores: >-
      {{ pgbackrest_repositories | map('fraiseql.resilience.store_options') if 'pgbackrest_repositories' in resilience_host.secrets else [] }}
    # The role monitoring names the mistakes of a receiver.
    trials: >-
      {{ (monitoring_receivers | selectattr('kind', 'defined') | selectattr('kind', '==', 'mail') | map('combine', {'step': 1, 'severities': levels})
          | fraiseql.resilience.alertmanager_config('', resilience_host, {})).trials | default([])
         if 'monitoring_receivers' in resilience_host.secrets and resilience_host.settings.monitoring_test_messages else [] }}
    levels: [sev1, sev2, sev3]
  register: site_needs

- name: site | check_prerequisites | Check the certificate that the inventory names for a new host
  fraiseql.resilience.certificate_info:
    cert: "{{ resilience_tls_cert | realpath }}"
    key: "{{ resilience_tls_key | realpath }}"
    ca: "{{ resilience_tls_ca | realpath }}"
    address: "{{ resilience_host.address }}"
  delegate_to: localhost
  vars:
    ansible_become: false
    files: "{{ [resilience_tls_ca | default(''), resilience_tls_cert | default(''), resilience_tls_key | default('')] | map('realpath') }}"
  register: site_certificate
  when:
    - inventory_hostname in site_new_hosts and 'tls' in __resilience_parts and not resilience_host.issued
    # The role tls names a missing file. openssl cannot read one that Ansible Vault has encrypted.
    - files | select('file') | reject('vaulted_file') | length == 3

- name: site | check_prerequisites | Store the host's problems in a variable
  ansible.builtin.set_fact:
    site_problems: >-
      {{ [inventory_hostname] | product(site_needs.problems + of_certificate) | map('list') }}
  vars:
    of_certificate: >-
      {{ site_certificate.checks | default([]) | selectattr('verdict', '==', 'failed') | map(attribute='reason')
         | map('regex_replace', '$', '. Correct resilience_tls_cert') }}

- name: site | check_prerequisites | Check that no host lacks a prerequisite
  fraiseql.resilience.require:
    that: found | length == 0
    message: |-
      The setup of {{ resilience_cluster }} would fail:
      {%- for problem, those in found | groupby('1') %}

      - {{ those | map('first') | join(', ') }}: {{ problem }}.
      {%- endfor %}
    next_step: repair these problems, then run the same command again
    next_variables: {}
    kind: input
  vars:
    found: "{{ ansible_play_hosts | select('in', resilience_layout.hosts) | map('extract', hostvars, 'site_problems') | flatten(1) }}"
  when: inventory_hostname == __resilience_speaker
