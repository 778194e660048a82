---
# Start etcd on all of its hosts. If most of them have lost its data, begin an empty etcd, which Patroni fills again.
#
#   ansible-playbook fraiseql.resilience.runbooks.etcd_lost.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.etcd_lost.respond -e resilience_cluster=orders -e resilience_confirm=orders
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: etcd_lost

- name: Check that the collection has set up the cluster's etcd
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster

    - name: Check that the collection has set up the cluster's etcd
      fraiseql.resilience.require:
        that: cluster.engine == 'patroni' and resilience_layout.etcd | length > 0
        message: The collection has set up no etcd for {{ resilience_cluster }}
        kind: input

- name: Start etcd on all of its hosts
  hosts: "{{ hostvars.localhost.resilience_layout.etcd | default([]) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  # A host that is left out could bring the old state back.
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    seen: "{{ hostvars[resilience_layout.observer].cluster }}"
    data: "/var/lib/etcd/{{ resilience_cluster }}"
    with_data: >-
      {{ ansible_play_hosts | map('extract', hostvars) | selectattr('etcd_data.stat.exists') | map(attribute='inventory_hostname') }}
    anew: "{{ 2 * with_data | length <= resilience_layout.etcd | length }}"
  tasks:
    - name: Check whether the host has the data of etcd
      ansible.builtin.stat:
        path: "{{ data }}/member/wal"
      register: etcd_data

    # An empty etcd does not say which standby was synchronous. Patroni then takes the one with the most WAL among those that answer.
    - name: Check that an empty etcd cannot cost acknowledged commits
      fraiseql.resilience.require:
        that: not anew or seen.primary is not none or silent | length == 0 or resilience_accept_loss | default('', true) | length > 0
        message: >-
          No member is primary, and PostgreSQL does not answer on {{ silent | join(', ') }}. With an empty etcd, Patroni would promote
          another member, which may lack acknowledged commits
        next_step: start Patroni there, then run this command again. If these members are lost for good, accept the loss with the command below
        next_variables: {resilience_accept_loss: "{{ silent | join(' and ') }} cannot return"}
      vars:
        silent: "{{ seen.members | rejectattr('standing', '==', 'standby') | map(attribute='name') }}"
      run_once: true

    - name: Check that --limit leaves out no host of etcd
      fraiseql.resilience.require:
        that: resilience_layout.etcd is subset(ansible_play_hosts)
        message: "This runbook needs all hosts of etcd: {{ resilience_layout.etcd | join(', ') }}"
        next_step: run this command again without --limit
        kind: input
      run_once: true

    - name: Show what would happen to etcd
      ansible.builtin.debug:
        msg: >-
          The data of etcd are on {{ with_data | join(', ') | default('no host', true) }}.
          {{ 'An empty etcd would begin. Patroni would fill it, and keep a primary that runs' if anew else 'etcd would start with them' }}
      register: result_lines
      run_once: true
      when: ansible_check_mode

    - name: End the runbook here in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    - name: Check that the setup replaces no files of other software
      ansible.builtin.include_tasks: ../../tasks/new_host/survey_host.yml
      vars:
        new_host: true

    # The mark lets the role begin an empty etcd. It stays until Patroni uses that, so a killed run can be continued.
    - name: Stop etcd, and put what is left of its data aside
      ansible.builtin.shell:
        cmd: |
          set -euo pipefail
          # A clean stop answers Patroni's open request with an error, after which Patroni stops the primary.
          systemctl kill --signal=KILL etcd.service 2>/dev/null || true
          if systemctl cat etcd.service >/dev/null 2>&1; then systemctl stop etcd.service; fi
          if [ -e {{ data | quote }} ]; then mv --no-target-directory {{ data | quote }} {{ data | quote }}.kept-"$(date --utc +%Y%m%dT%H%M%SZ)"; fi
          install -D --mode=0644 /dev/null /etc/fraiseql-resilience/etcd.replaced
        executable: /bin/bash
      changed_when: true
      when: anew

    - name: Set up etcd and its logins
      ansible.builtin.include_role:
        name: fraiseql.resilience.etcd
        tasks_from: "{{ step }}"
      loop: [main.yml, login.yml]
      loop_control:
        loop_var: step

    - name: Check whether etcd was replaced
      ansible.builtin.stat:
        path: /etc/fraiseql-resilience/etcd.replaced
      register: etcd_replaced

    # An empty etcd never answers a token of the old one, and Patroni keeps its token until it ends. If it is killed, systemd starts it
    # again, and PostgreSQL goes on. The primary comes first, because it stops if it has neither etcd nor the answer of each member.
    - name: Let Patroni log in again, without a restart of PostgreSQL
      ansible.builtin.shell:
        cmd: |
          set -euo pipefail
          systemctl is-active --quiet {{ unit }} || exit 0
          old=$(systemctl show --value --property=MainPID {{ unit }})
          systemctl kill --kill-who=main --signal=KILL {{ unit }}
          timeout 120 bash -c "until [ ! -e /proc/$old ] && : </dev/tcp/{{ host.address }}/{{ host.settings.patroni_rest_port }}; do sleep 0.5; done"
        executable: /bin/bash
      vars:
        host: "{{ resilience_layout.hosts[item] }}"
        unit: "{{ host.settings.resilience_patroni_unit | quote }}"
        answering: "{{ seen.members | selectattr('ssh_answers') | map(attribute='name') }}"
      loop: "{{ answering | select('==', seen.primary) + answering | reject('==', seen.primary) }}"
      delegate_to: "{{ item }}"
      changed_when: true
      run_once: true
      when: ansible_play_hosts | map('extract', hostvars, 'etcd_replaced') | selectattr('stat.exists') | length > 0

    - name: Remove the mark that etcd was replaced
      ansible.builtin.file:
        path: /etc/fraiseql-resilience/etcd.replaced
        state: absent

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: etcd_lost
