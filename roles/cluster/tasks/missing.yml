---
# Debian's server package would create and start the cluster "main". An existing createcluster.conf is not changed.
- name: missing | Keep Debian from creating a PostgreSQL cluster
  ansible.builtin.include_tasks: no_main_cluster.yml
  when: __resilience_missing | select('match', 'postgresql-[0-9]') | length > 0

- name: missing | Add the package source of postgresql.org
  when: resilience_postgresql_org_packages | bool
  block:
    - name: missing | Install the system's package that has the key of postgresql.org
      ansible.builtin.apt:
        name: [ca-certificates, postgresql-common]
        install_recommends: false
        cache_valid_time: 3600
        policy_rc_d: 101

    - name: missing | Add the package source of postgresql.org
      ansible.builtin.command:
        argv: [/usr/share/postgresql-common/pgdg/apt.postgresql.org.sh, -y]
        # An existing source may be pgdg.list.
        creates: /etc/apt/sources.list.d/pgdg.*

- name: missing | Install the missing Debian packages
  ansible.builtin.apt:
    name: "{{ __resilience_missing }}"
    state: present
    install_recommends: false
    cache_valid_time: 3600
    # Fail instead of removing a package that conflicts with these.
    fail_on_autoremove: true
    # Do not start services during the installation: the roles start them once they are configured, and Debian's scripts would
    # also start other PostgreSQL clusters that are stopped.
    policy_rc_d: 101
  register: __resilience_apt
