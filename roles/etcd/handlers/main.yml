---
# Restarts one host at a time, so that etcd keeps its quorum. This does not run at the first start: new etcd hosts wait for each other.
- name: Restart etcd
  ansible.builtin.systemd_service:
    name: etcd.service
    state: restarted
  throttle: 1
  when: "'active' in __etcd_there.stdout_lines and not ansible_check_mode"
