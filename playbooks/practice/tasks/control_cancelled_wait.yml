---
# Reads the ledger's verdict after commits were acknowledged that no standby had confirmed. Needs: expected. Sets: looked.
- name: control_cancelled_wait | Start probe clients that write to the cluster
  ansible.builtin.include_tasks: ../../tasks/common/start_probe.yml
  vars:
    patience_seconds: 15

- name: control_cancelled_wait | Freeze the lab's standbys, and cancel commits that wait for them
  when: expected
  vars:
    confirmers: >-
      {%- set found = [{'host': repository, 'fault': 'receiver_paused'}] -%}
      {%- for member in cluster.members if member.name != cluster.primary -%}
      {%- set _ = found.append({'host': member.name, 'fault': 'standby_paused'}) -%}
      {%- endfor -%}
      {{ found }}
  block:
    - name: control_cancelled_wait | Freeze the lab's standbys and pg_receivewal
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: sabotage.yml
      vars:
        lab_sabotaged_host: "{{ item.host }}"
        lab_fault: "{{ item.fault }}"
        lab_stanza: "{{ stanza }}"
      loop: "{{ confirmers }}"

    - name: control_cancelled_wait | Cancel all commits in the lab that wait for a standby
      ansible.builtin.command:
        argv:
          - runuser
          - --user=postgres
          - --
          - psql
          - -XAtq
          - --dbname=dbname=postgres options=-csearch_path=pg_catalog
          - --port={{ resilience_layout.hosts[cluster.primary].settings.resilience_postgresql_port }}
          - --command=SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep'
        chdir: /
      delegate_to: "{{ cluster.primary }}"
      register: cancelled
      until: cancelled.stdout | int > 0
      retries: 10
      delay: 1
      changed_when: true
  always:
    - name: control_cancelled_wait | Resume the frozen synchronous standbys
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: sabotage_undone.yml
      vars:
        lab_sabotaged_host: "{{ item.host }}"
      loop: "{{ confirmers }}"

- name: control_cancelled_wait | Check that no acknowledged row is missing in the cluster
  fraiseql.resilience.recovery_probe:
    state: collected
  register: control_seen

- name: control_cancelled_wait | Store in a variable what the check found
  ansible.builtin.set_fact:
    looked: "{{ control_seen.checks | rejectattr('verdict', '==', 'passed') }}"
