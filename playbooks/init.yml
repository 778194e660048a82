---
# Purpose, examples and inputs: init.meta.yml
- name: Look at the hosts of the new cluster
  hosts: all
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    folder: "{{ resilience_cluster | default('') | string | ansible.builtin.realpath }}"
  tasks:
    - name: Check the name of the new cluster
      fraiseql.resilience.require:
        that:
          - resilience_cluster | default('') | string is match('[a-z][a-z0-9_]*$')
          - resilience_cluster not in reserved + ansible_play_hosts_all
        message: "resilience_cluster names the cluster, its inventory group and its folder, but it is {{ resilience_cluster | default('not set') }}"
        possible: lower-case letters, digits and underscores, but not the name of a host, or one of {{ reserved | join(', ') }}
        next_variables: {resilience_cluster: <name>}
        kind: input
      vars:
        reserved: [all, ungrouped, localhost, members, gateways, observers, repositories, applications, etcd]
      run_once: true

    - name: Show that the folder exists already
      ansible.builtin.debug:
        msg: "{{ folder }} exists, and init changes nothing in it. Next: run the playbook site with its inventory.yml."
      register: result_lines
      run_once: true
      when: folder is exists

    - name: Keep a folder that exists
      ansible.builtin.meta: end_play
      when: folder is exists

    - name: Read the host's addresses and its PostgreSQL
      fraiseql.resilience.shell_info:
        cmd: |
          test ! -e /etc/fraiseql-resilience || echo ours
          echo "login ${SUDO_USER:-$(id -un)}"
          ip -o route show default | head -n 1 | sed -n 's/.* dev \([^ ]*\).*/\1/p' | xargs -r -n 1 ip -o address show scope global dev |
            sed -n '1s/.* inet6\? \([^/]*\).*/own \1/p'
          for name in {{ ansible_play_hosts_all | map('quote') | join(' ') }}; do
            getent ahosts "$name" | head -n 1 | while read -r address _; do echo "finds $name $address"; done
          done
          pg_lsclusters --no-header 2>/dev/null | sed 's/^/cluster /'
          ps -o args --user root,postgres 2>/dev/null | sed -n 's/^.*bin\/patroni  *\(\/[^ ]*[.]ya\?ml\)$/patroni \1/p'
      register: answer

    - name: Write the folder of the new cluster
      ansible.builtin.include_tasks: tasks/init/write_folder.yml
      run_once: true
      vars:
        proposal: >-
          {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['answer', 'stdout_lines'])))
             | fraiseql.resilience.inventory_proposal }}
