---
# The repository host needs pg_receivewal and pg_waldump. Debian ships pg_waldump with the server.
- name: install | Install pgBackRest
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: >-
      {{ ['openssl', 'pgbackrest', 'postgresql-' ~ pgbackrest_postgresql_version, 'python3', 'zstd']
         + (['curl'] if __pgbackrest_is_repository | bool and __pgbackrest_has_s3 | bool else []) }}

- name: install | Install the host's certificate and let the pgBackRest server read it
  ansible.builtin.include_role:
    name: fraiseql.resilience.tls
  vars:
    tls_readers: ["{{ pgbackrest_user }}"]
