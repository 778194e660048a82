---
- name: run | Restart etcd if its configuration changed
  ansible.builtin.meta: flush_handlers

- name: run | Start and enable etcd
  ansible.builtin.systemd_service:
    name: etcd.service
    enabled: true
    state: started
    daemon_reload: true
