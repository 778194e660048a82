---
# Included on the observer. The control node checks the cluster's last S3 bucket. May have: audit_window, the result of
# recovery_window; audit_segment, the segment that the primary writes. Sets: audited. Registers: audit.
- name: repository_audit | audit_bucket | Choose the bucket
  ansible.builtin.set_fact:
    audited: "{{ resilience_layout.repositories | selectattr('type', '==', 's3') | last | default({}) }}"

- name: repository_audit | audit_bucket | Check that the cluster has an S3 bucket with a key
  fraiseql.resilience.require:
    that: "'key' in audited"
    message: "{{ resilience_cluster }} has no repository of type s3 with a key, and this playbook knows no other store"
    kind: input

- name: repository_audit | audit_bucket | Audit the bucket
  fraiseql.resilience.s3_repository_info:
    repo: "{{ audited.repo }}"
    endpoint: "{{ resilience_s3_address | default(audited.endpoint) }}"
    port: "{{ audited.port }}"
    region: "{{ audited.region }}"
    uri_style: "{{ audited.uri_style }}"
    ca_file: "{{ resilience_s3_ca_file | default('') }}"
    bucket: "{{ audited.bucket }}"
    path: "{{ audited.path }}"
    access_key: "{{ resilience_s3_owner_key }}"
    secret_key: "{{ resilience_s3_owner_secret }}"
    writer_key: "{{ writer.key }}"
    writer_secret: "{{ writer.secret }}"
    retention_days: "{{ resilience_layout.objectives.retention_days }}"
    backup_age_days: "{{ resilience_repository_backup_age_days | default(omit) }}"
    primary_segment: "{{ audit_segment | default(omit) }}"
    window: "{{ audit_window if (audit_window | default({})).windows is defined else omit }}"
  delegate_to: localhost
  vars:
    writer: "{{ pgbackrest_repositories[audited.repo - 1 - resilience_layout.repository_hosts | length] }}"
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    ansible_become: false
  register: audit
