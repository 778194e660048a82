---
- name: preflight | Check that the host is a member and etcd has three hosts
  fraiseql.resilience.require:
    that:
      - inventory_hostname in __patroni_members
      - __patroni_etcd | length >= 3 or resilience_patroni_config | length > 0
    message: >-
      Patroni needs at least three etcd hosts in the group {{ resilience_etcd_group }}, and runs only on members. Given: this host
      {{ inventory_hostname }}, members {{ __patroni_members | join(', ') }}, etcd on {{ __patroni_etcd | join(', ') | default('no host', true) }}
    kind: input

- name: preflight | Check that Patroni's timeouts prevent a second primary
  fraiseql.resilience.require:
    that:
      - patroni_ttl_seconds | int >= 20
      - patroni_loop_wait_seconds | int >= 1
      - patroni_retry_timeout_seconds | int >= 3
      - patroni_loop_wait_seconds | int + 2 * patroni_retry_timeout_seconds | int <= patroni_ttl_seconds | int
    message: >-
      patroni_loop_wait_seconds ({{ patroni_loop_wait_seconds }}) + 2 × patroni_retry_timeout_seconds
      ({{ patroni_retry_timeout_seconds }}) must be at most patroni_ttl_seconds ({{ patroni_ttl_seconds }}), which is at least 20; otherwise
      two members could be primary at once
    kind: input

- name: preflight | Check that patroni_region has at least two members
  fraiseql.resilience.require:
    that: >-
      __patroni_members | map('extract', hostvars) | map(attribute='resilience_region') | map('string')
      | select('==', __patroni_home) | length >= 2
    message: >-
      Patroni cannot fail over: it promotes only members in patroni_region, and the region {{ __patroni_home }} has fewer than two of the
      members {{ __patroni_members | join(', ') }}
    kind: input
    next_step: set patroni_region to another region, or add a member to this region
