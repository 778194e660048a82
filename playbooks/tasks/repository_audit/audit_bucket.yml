---
# Included on the observer. The control node checks the second repository at the object store. May have: audit_window, the result of
# recovery_window. Registers: audit.
- name: repository_audit | audit_bucket | Check that repository 2 is an S3 bucket with a key
  fraiseql.resilience.require:
    that: resilience_layout.repositories[1].type | default('') == 's3' and 'key' in resilience_layout.repositories[1]
    message: "{{ resilience_cluster }} has no repository 2 of type s3 with a key, and this playbook knows no other store"
    kind: input

- name: repository_audit | audit_bucket | Audit the bucket of repository 2
  fraiseql.resilience.s3_repository_info:
    endpoint: "{{ resilience_s3_address | default(bucket.endpoint) }}"
    port: "{{ bucket.port }}"
    region: "{{ bucket.region }}"
    uri_style: "{{ bucket.uri_style }}"
    ca_file: "{{ resilience_s3_ca_file | default('') }}"
    bucket: "{{ bucket.bucket }}"
    path: "{{ bucket.path }}"
    access_key: "{{ resilience_s3_owner_key }}"
    secret_key: "{{ resilience_s3_owner_secret }}"
    writer_key: "{{ pgbackrest_repositories[-1].key }}"
    writer_secret: "{{ pgbackrest_repositories[-1].secret }}"
    retention_days: "{{ resilience_layout.objectives.retention_days }}"
    backup_age_days: "{{ resilience_repository_backup_age_days | default(omit) }}"
    window: "{{ audit_window if (audit_window | default({})).windows is defined else omit }}"
  delegate_to: localhost
  vars:
    bucket: "{{ resilience_layout.repositories | last }}"
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    ansible_become: false
  register: audit
