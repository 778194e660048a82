---
- name: install | Install Python and the libraries of the health agent
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.health }}"

# On members and gateways, the packages of PostgreSQL and PgBouncer create the user. Exit code 9 means that the user exists.
- name: install | Create the Linux user of the health agent
  ansible.builtin.command:
    argv: [useradd, --system, --user-group, --no-create-home, --shell, /usr/sbin/nologin, "{{ health_user }}"]
  register: __health_useradd
  changed_when: __health_useradd.rc == 0
  failed_when: __health_useradd.rc not in [0, 9]
  when: not (__health_is_member | bool or __health_is_gateway | bool)
