---
- name: login | Turn on authentication in etcd
  ansible.builtin.script:
    cmd: "require_login.sh {{ resilience_cluster | quote }} /etc/fraiseql-resilience/etcd.password"
  environment: >-
    {{ __etcd_environment | combine({'ROOT_PASSWORD': resilience_etcd_password, 'PATRONI_PASSWORD': __resilience_patroni_password,
                                     'FENCER_PASSWORD': __resilience_fencer_password}) }}
  register: __etcd_login
  changed_when: "'changed' in __etcd_login.stdout_lines"
  no_log: "{{ resilience_secure_logging | bool }}"
  throttle: 1

- name: login | Check that etcd accepts the password of its user root
  fraiseql.resilience.require:
    that: "'refused' not in __etcd_login.stdout_lines"
    message: etcd on {{ inventory_hostname }} refuses resilience_etcd_password as the password of its user root
    next_step: >-
      set resilience_etcd_password to the value with which this etcd cluster was set up, then run the playbook site again
