---
- name: configure | Check whether etcd runs, and whether it has data
  fraiseql.resilience.shell_info:
    cmd: |
      systemctl is-active etcd.service
      test -d /var/lib/etcd/{{ resilience_cluster }}/member/wal || exit 0
      echo member
      sed -n 's/^ETCD_INITIAL_CLUSTER_STATE=existing$/joined/p' /etc/default/etcd
  register: __etcd_there
  failed_when: false

- name: configure | Take the place of a lost etcd host
  ansible.builtin.script:
    cmd: >-
      join.sh {{ inventory_hostname | quote }} {{ resilience_layout | fraiseql.resilience.of_hosts([inventory_hostname] + __etcd_others,
        'https://{place}:{etcd_peer_port}') | map('quote') | join(' ') }}
  environment: "{{ __etcd_environment | combine({'ETCDCTL_ENDPOINTS': __etcd_endpoints, 'ROOT_PASSWORD': resilience_etcd_password}) }}"
  vars:
    __etcd_others: "{{ resilience_layout.etcd | reject('==', inventory_hostname) }}"
    __etcd_endpoints: "{{ resilience_layout | fraiseql.resilience.of_hosts(__etcd_others, 'https://{place}:{etcd_client_port}') | join(',') }}"
    # A host that is not in this run has its data.
    __etcd_with_data: >-
      {{ __etcd_others | map('extract', hostvars) | map(attribute='__etcd_there.stdout_lines', default=['member']) | select('contains', 'member') }}
  register: __etcd_joined
  changed_when: true
  throttle: 1
  when:
    - "'member' not in __etcd_there.stdout_lines and not ansible_check_mode"
    - 2 * __etcd_with_data | length > resilience_layout.etcd | length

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
