---
# Included on the observer. The control node checks the second repository at the object store. May have: audit_window, the result of
# recovery_window. Registers: audit.
- name: repository_audit | audit_bucket | Audit the bucket of repository 2
  fraiseql.resilience.s3_repository_info:
    endpoint: "{{ resilience_s3_address | default(bucket.endpoint) }}"
    port: "{{ bucket.port }}"
    region: "{{ bucket.region }}"
    uri_style: "{{ bucket.uri_style }}"
    ca_file: "{{ resilience_s3_ca_file | default(resilience_tls_ca) }}"
    bucket: "{{ bucket.bucket }}"
    path: "{{ bucket.path }}"
    access_key: "{{ resilience_s3_owner_key }}"
    secret_key: "{{ resilience_s3_owner_secret }}"
    writer_key: "{{ pgbackrest_s3_key }}"
    writer_secret: "{{ pgbackrest_s3_key_secret }}"
    retention_days: "{{ resilience_layout.objectives.retention_days }}"
    backup_age_days: "{{ resilience_repository_backup_age_days | default(omit) }}"
    window: "{{ audit_window if (audit_window | default({})).windows is defined else omit }}"
  delegate_to: localhost
  vars:
    bucket: "{{ resilience_layout.repositories | last }}"
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    ansible_become: false
  register: audit
