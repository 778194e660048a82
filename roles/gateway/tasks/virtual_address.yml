---
# keepalived gives the address to one gateway whose PgBouncer and HAProxy run. If two have it in a partition, both lead to the same primary.
- name: virtual_address | Stop keepalived if the inventory has no virtual address any more
  ansible.builtin.shell:
    cmd: |
      set -euo pipefail
      grep -qs fraiseql.resilience /etc/keepalived/keepalived.conf || exit 0
      systemctl disable --now keepalived.service
      rm -v /etc/keepalived/keepalived.conf
    executable: /bin/bash
  register: __gateway_unshared
  changed_when: __gateway_unshared.stdout | length > 0
  when: not resilience_layout.virtual_address

- name: virtual_address | Run keepalived
  when: resilience_layout.virtual_address | length > 0
  block:
    - name: virtual_address | Install keepalived
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: packages.yml
      vars:
        resilience_packages: [iproute2, keepalived]

    - name: virtual_address | Read the network interface, and the addresses of the other gateways
      fraiseql.resilience.shell_info:
        cmd: |
          interface() { ip -4 -o route show scope link match "$1" | sed -n '1s/.* dev \([^ ]*\).*/\1/p'; }
          own=$(interface {{ resilience_layout.virtual_address | quote }})
          [ -n "$own" ] && echo "$own" || exit 0
          for name in {{ resilience_layout | fraiseql.resilience.of_hosts(__gateway_others, '{address}') | map('quote') | join(' ') }}; do
            address=$(getent ahostsv4 "$name" | sed -n '1s/ .*//p')
            [ "$(interface "$address")" != "$own" ] || echo "$address"
          done
      register: __gateway_network

    - name: virtual_address | Check that the gateway is in the network of the address
      fraiseql.resilience.require:
        that: __gateway_network.stdout_lines | length == resilience_layout.gateways | length
        message: >-
          {{ inventory_hostname }}, or resilience_address of another gateway, is not in the network of gateway_virtual_address
          ({{ resilience_layout.virtual_address }})
        next_step: choose a free IPv4 address in the network of all gateways, or let clients list the gateways instead
        kind: input

    - name: virtual_address | Write keepalived's configuration
      fraiseql.resilience.files:
        files:
          - {dest: /etc/keepalived, directory: true, mode: "0755"}
          - {dest: /etc/keepalived/keepalived.conf, template: keepalived.conf.j2}
      notify: Reload keepalived

    - name: virtual_address | Start and enable keepalived
      fraiseql.resilience.units:
        names: [keepalived.service]
      when: not ansible_check_mode
