---
# Check that each host's certificate is valid for another month, and that its services use it. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check the certificates of all hosts
  hosts: "{{ resilience_cluster | default('unnamed') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    directory: "{{ resilience_host.tls.directory }}"
    address: "{{ resilience_host.address }}"
  tasks:
    - name: Check whether this collection installed a certificate
      ansible.builtin.stat:
        path: "{{ directory }}/host.crt"
        get_checksum: false
      register: there

    - name: Skip the host if this collection installed no certificate
      ansible.builtin.meta: end_host
      when: not there.stat.exists

    - name: Check the certificate that each service presents
      ansible.builtin.include_tasks: ../../tasks/rotate_certificates/check_certificates.yml
      vars:
        good_for_days: "{{ resilience_certificate_min_days | default(30) }}"
        looks_again: 0

- name: Check that the certificates of all hosts are valid
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    looked_at: "{{ groups[resilience_cluster] | map('extract', hostvars) | selectattr('shown.checks', 'defined') }}"
  tasks:
    - name: Check that the certificates of all hosts are valid
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks: >-
          {%- set all = [{'name': 'certificates_were_looked_at', 'verdict': 'passed' if looked_at else 'unknown',
                          'reason': 'on ' ~ (looked_at | map(attribute='inventory_hostname') | join(', ') | default('no host', true))}] -%}
          {%- for host in looked_at -%}
          {%- for check in host.shown.checks -%}
          {%- set _ = all.append(check | combine({'name': host.inventory_hostname ~ ': ' ~ check.name})) -%}
          {%- endfor -%}
          {%- endfor -%}
          {{ all }}
