---
- name: install | Install pgBackRest
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.pgbackrest }}"

- name: install | Install the host's certificate and let the pgBackRest server read it
  ansible.builtin.include_role:
    name: fraiseql.resilience.tls
  vars:
    tls_readers: ["{{ pgbackrest_user }}"]
