---
# Runs on each host of etcd. At its quota, etcd takes no change until it is compacted, defragmented, and told to go on.
- name: space | Compact and defragment etcd if it has the alarm NOSPACE
  ansible.builtin.shell:
    cmd: |
      set -euo pipefail
      export ETCDCTL_USER="root:$(cat /etc/fraiseql-resilience/etcd.password || true)"
      [[ $(etcdctl alarm list 2>/dev/null || true) == *NOSPACE* ]] || exit 0
      revision=$(etcdctl endpoint status --write-out=fields | sed -n 's/^"Revision" : //p')
      # Another host may have done this.
      etcdctl compact "$revision" || true
      etcdctl --command-timeout=300s defrag
    executable: /bin/bash
  environment: "{{ __etcd_environment }}"
  register: __etcd_defragmented
  changed_when: __etcd_defragmented.stdout | length > 0
  throttle: 1

- name: space | End the alarm of etcd
  ansible.builtin.shell:
    cmd: ETCDCTL_USER="root:$(cat /etc/fraiseql-resilience/etcd.password)" etcdctl alarm disarm
  environment: "{{ __etcd_environment }}"
  changed_when: true
  throttle: 1
  when: __etcd_defragmented.stdout | length > 0
