---
- name: configure | Check whether etcd runs
  fraiseql.resilience.shell_info:
    argv: [systemctl, is-active, etcd.service]
  register: __etcd_there
  failed_when: false

- name: configure | Let systemd start etcd again after an error
  fraiseql.resilience.files:
    files:
      - {dest: /etc/systemd/system/etcd.service.d, directory: true, mode: "0755"}
      - {dest: /etc/systemd/system/etcd.service.d/resilience.conf, template: etcd-service.conf.j2}

- name: configure | Write etcd's settings
  ansible.builtin.template:
    src: etcd.j2
    dest: /etc/default/etcd
    owner: root
    group: root
    mode: "0644"
  notify: Restart etcd
