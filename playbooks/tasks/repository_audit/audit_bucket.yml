---
# Included on the observer. The control node checks the second repository at the object store. May have: audit_window, the result of
# recovery_window. Registers: audit.
- name: repository_audit | audit_bucket | Audit the bucket of repository 2
  fraiseql.resilience.s3_repository_info:
    endpoint: "{{ resilience_s3_address | default(pgbackrest_s3_endpoint) }}"
    port: "{{ pgbackrest_s3_port | default(443) }}"
    region: "{{ pgbackrest_s3_region | default('us-east-1') }}"
    uri_style: "{{ pgbackrest_s3_uri_style | default('path') }}"
    ca_file: "{{ resilience_s3_ca_file | default(resilience_tls_ca) }}"
    bucket: "{{ pgbackrest_s3_bucket }}"
    path: "{{ pgbackrest_repo2_path | default('/pgbackrest') }}"
    access_key: "{{ resilience_s3_owner_key }}"
    secret_key: "{{ resilience_s3_owner_secret }}"
    writer_key: "{{ pgbackrest_s3_key }}"
    writer_secret: "{{ pgbackrest_s3_key_secret }}"
    retention_days: "{{ (resilience_objectives | default({})).retention_days | default(30) }}"
    backup_age_days: "{{ resilience_repository_backup_age_days | default(omit) }}"
    window: "{{ audit_window if (audit_window | default({})).windows is defined else omit }}"
  delegate_to: localhost
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    ansible_become: false
  register: audit
