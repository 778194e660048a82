---
- name: configure | Check whether etcd runs, and whether it has data
  fraiseql.resilience.shell_info:
    cmd: |
      systemctl is-active etcd.service
      test ! -e /etc/fraiseql-resilience/etcd.password || echo used
      test ! -e /etc/fraiseql-resilience/etcd.replaced || echo replaced
      test -d /var/lib/etcd/{{ resilience_cluster }}/member/wal || exit 0
      echo member
      sed -n 's/^ETCD_INITIAL_CLUSTER_STATE=existing$/joined/p; /^ETCD_INITIAL_CLUSTER_TOKEN=/p' /etc/default/etcd
  register: __etcd_there
  failed_when: false

- name: configure | Check whether Patroni runs without the data of etcd
  fraiseql.resilience.shell_info:
    cmd: systemctl is-active {{ resilience_host.settings.resilience_patroni_unit | quote }} || true
  loop: "{{ [] if __etcd_has_majority else resilience_layout.members }}"
  delegate_to: "{{ item }}"
  ignore_unreachable: true
  any_errors_fatal: false
  register: __etcd_clients
  run_once: true

# An empty etcd in the place of a used one needs the precautions of the runbook. If that was killed, it has left the mark "replaced".
- name: configure | Check that most hosts of etcd still have its data
  fraiseql.resilience.require:
    that: __etcd_begins_anew | default(false) or (not __etcd_is_half_replaced and (__etcd_has_majority or not __etcd_was_used))
    message: >-
      {{ 'The runbook etcd_lost did not end' if __etcd_is_half_replaced else 'Most hosts of etcd have lost its data' }}, so Patroni cannot
      fail over
    next_playbook: runbook
    next_variables: {resilience_runbook: etcd_lost}
  vars:
    __etcd_is_half_replaced: "{{ 'replaced' in __etcd_states | flatten }}"
    __etcd_was_used: "{{ 'used' in __etcd_states | flatten or 'active' in __etcd_clients.results | default([]) | map(attribute='stdout', default='') }}"

# With the name of an earlier etcd, Patroni would take the new one for an outdated host, and never use it.
- name: configure | Choose a name for a new etcd
  ansible.builtin.set_fact:
    __etcd_new_token: "ETCD_INITIAL_CLUSTER_TOKEN={{ resilience_cluster }}-{{ now(utc=true).strftime('%Y%m%dT%H%M%SZ') }}"
  run_once: true

- name: configure | Take the place of a lost etcd host
  ansible.builtin.script:
    cmd: >-
      join.sh {{ inventory_hostname | quote }} {{ resilience_layout | fraiseql.resilience.of_hosts([inventory_hostname] + __etcd_others,
        'https://{place}:{etcd_peer_port}') | map('quote') | join(' ') }}
  environment: "{{ __etcd_environment | combine({'ETCDCTL_ENDPOINTS': __etcd_endpoints, 'ROOT_PASSWORD': resilience_etcd_password}) }}"
  vars:
    __etcd_others: "{{ resilience_layout.etcd | reject('==', inventory_hostname) }}"
    __etcd_endpoints: "{{ resilience_layout | fraiseql.resilience.of_hosts(__etcd_others, 'https://{place}:{etcd_client_port}') | join(',') }}"
  register: __etcd_joined
  changed_when: true
  throttle: 1
  when: __etcd_has_majority and 'member' not in __etcd_there.stdout_lines and not ansible_check_mode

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
