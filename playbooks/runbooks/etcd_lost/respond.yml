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

    # A Patroni that has started without etcd opens no port, and knows no other member.
    - name: Check on which members Patroni answers
      fraiseql.resilience.shell_info:
        cmd: timeout 5 bash -c 'true </dev/tcp/{{ host.address }}/{{ host.settings.patroni_rest_port }}' && echo answers || true
      vars:
        host: "{{ resilience_layout.hosts[item] }}"
      loop: "{{ cluster.members | selectattr('standing', 'in', ['primary', 'standby']) | map(attribute='name') }}"
      register: patronis

- name: Start etcd on all of its hosts
  hosts: "{{ hostvars.localhost.resilience_layout.etcd | default([]) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  # A host that is left out could bring the old state back.
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    observed: "{{ hostvars[resilience_layout.observer] }}"
    data: "{{ ('/var/lib/etcd/' ~ resilience_cluster) | quote }}"
  tasks:
    - name: Check that --limit leaves out no host of etcd
      fraiseql.resilience.require:
        that: resilience_layout.etcd is subset(ansible_play_hosts)
        message: "This runbook needs all hosts of etcd: {{ resilience_layout.etcd | join(', ') }}"
        next_step: run this command again without --limit
        kind: input
      run_once: true

    - name: Check whether the host has the data of etcd
      fraiseql.resilience.shell_info:
        cmd: test ! -e {{ data }}/member/wal || echo data; test ! -e /etc/fraiseql-resilience/etcd.replaced || echo replaced
      register: etcd_found

    - name: Plan the start of etcd
      ansible.builtin.set_fact:
        etcd_start: >-
          {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['etcd_found', 'stdout_lines'])))
             | fraiseql.resilience.etcd_plan(members=resilience_layout.members, cluster=observed.cluster, informed=informed, chosen=chosen) }}
      vars:
        informed: "{{ observed.patronis.results | selectattr('stdout') | map(attribute='item') }}"
        chosen: "{{ resilience_candidate | default('', true) if resilience_accept_loss | default('', true) else '' }}"
      run_once: true

    - name: Check that an empty etcd cannot cost acknowledged commits
      fraiseql.resilience.require:
        that: not etcd_start.is_refused
        message: "{{ etcd_start.said }}"
        next_step: >-
          choose the member with the newest data: the last primary, or else a standby of its region. Commits that this member
          lacks are lost. Run this command again with -e resilience_candidate=<member> -e resilience_accept_loss=<reason>
      run_once: true

    - name: Show what would happen to etcd
      ansible.builtin.debug:
        msg: "Without --check: {{ etcd_start.said }}"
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

    - name: Stop Patroni on each member that must not take the lock
      ansible.builtin.shell:
        cmd: "! systemctl cat {{ unit }} >/dev/null 2>&1 || systemctl stop {{ unit }}"
      vars:
        unit: "{{ resilience_layout.hosts[item].settings.resilience_patroni_unit | quote }}"
      loop: "{{ etcd_start.stopped }}"
      delegate_to: "{{ item }}"
      changed_when: true
      run_once: true

    # The mark stays until Patroni uses the empty etcd. After a killed run, it makes site refuse, and this runbook begin again.
    - name: Stop etcd, and put what is left of its data aside
      ansible.builtin.shell:
        cmd: |
          set -euo pipefail
          install -D --mode=0644 /dev/null /etc/fraiseql-resilience/etcd.replaced
          # A clean stop answers Patroni's open request with an error, after which Patroni stops the primary.
          systemctl kill --signal=KILL etcd.service 2>/dev/null || true
          if systemctl cat etcd.service >/dev/null 2>&1; then systemctl stop etcd.service; fi
          if [ -e {{ data }} ]; then mv --no-target-directory {{ data }} {{ data }}.kept-"$(date --utc +%Y%m%dT%H%M%SZ)"; fi
        executable: /bin/bash
      changed_when: true
      when: etcd_start.anew

    - name: Free the space of an etcd that has reached its quota
      ansible.builtin.include_role:
        name: fraiseql.resilience.etcd
        tasks_from: space.yml
      when: not etcd_start.anew and 'data' in etcd_found.stdout_lines

    - name: Set up etcd and its logins
      ansible.builtin.include_role:
        name: fraiseql.resilience.etcd
        tasks_from: "{{ step }}"
      vars:
        __etcd_begins_anew: "{{ etcd_start.anew }}"
      loop: [main.yml, login.yml]
      loop_control:
        loop_var: step

    # An empty etcd never answers a token of the old one, and Patroni keeps its token until it ends. If it is killed, systemd starts it
    # again, and PostgreSQL goes on.
    - name: Let Patroni log in again, without a restart of PostgreSQL
      ansible.builtin.shell:
        cmd: |
          set -euo pipefail
          old=$(systemctl show --value --property=MainPID {{ unit }})
          if [ "$old" != 0 ]; then systemctl kill --kill-who=main --signal=KILL {{ unit }}; else systemctl start {{ unit }}; fi
          timeout 120 bash -c "until [ ! -e /proc/$old ] && : </dev/tcp/{{ host.address }}/{{ host.settings.patroni_rest_port }}; do sleep 0.5; done"
        executable: /bin/bash
      vars:
        host: "{{ resilience_layout.hosts[item] }}"
        unit: "{{ host.settings.resilience_patroni_unit | quote }}"
      loop: "{{ etcd_start.restarted }}"
      delegate_to: "{{ item }}"
      changed_when: true
      run_once: true

    - name: Remove the mark that etcd was replaced
      ansible.builtin.file:
        path: /etc/fraiseql-resilience/etcd.replaced
        state: absent

    - name: Show how to go on
      ansible.builtin.debug:
        msg: "{{ etcd_start.said }} Next: if a member is stopped or a host is new, run the playbook rejoin, and then the playbook site."
      register: result_lines
      run_once: true

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: etcd_lost
    left_untested: >-
      {{ ['Whether %s has all acknowledged commits. Their loss was accepted: %s'
          | format(resilience_candidate | default('the leader'), resilience_accept_loss)] if resilience_accept_loss | default('', true) else [] }}
