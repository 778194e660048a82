---
# Purpose, examples and inputs: restore_copy.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Start or remove a copy of the cluster
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    allowed: "{{ resilience_layout.members | difference(resilience_layout.repository_hosts) | sort }}"
    state: "{{ resilience_restore_copy_mode | default('started', true) }}"
    time: "{{ resilience_restore_time | default('', true) | string }}"
  tasks:
    - name: Require a host for the copy
      fraiseql.resilience.require:
        that: resilience_copy_host | default('') in allowed
        kind: input
        message: resilience_copy_host must name a member that is not the repository host. A standby is best
        possible: "{{ allowed | join(', ') }}"
        next_variables: {resilience_copy_host: <host>}

    - name: Require the time of the copy
      fraiseql.resilience.require:
        that: state == 'absent' or (state == 'started' and time | length > 0)
        kind: input
        message: A new copy needs resilience_restore_time. To remove a copy, set resilience_restore_copy_mode=absent
        next_variables:
          resilience_restore_copy_mode: null
          resilience_restore_time: "{{ time | default('<time with offset from UTC>', true) }}"

    - name: End the copy and remove its files
      fraiseql.resilience.restored_copy:
        state: absent
      delegate_to: "{{ resilience_copy_host }}"
      when: state == 'absent'

    - name: Start the copy
      when: state == 'started'
      block:
        - name: Read the cluster's state from the observer
          fraiseql.resilience.cluster_info:
          register: cluster

        - name: Extend the recovery window until now
          ansible.builtin.include_tasks: tasks/restore/archive_wal.yml
          when: cluster.primary is not none and not ansible_check_mode

        - name: Check that the recovery window includes the time of the copy
          ansible.builtin.include_tasks: tasks/restore/check_target.yml
          vars:
            asked: "{{ resilience_copy_host }}"
            restore:
              type: time
              target: "{{ time }}"
              exclusive: false
              timeline: "{{ resilience_restore_timeline | default('') }}"
              repo: "{{ resilience_restore_repo | default('') }}"

        - name: Restore the copy and start its server
          fraiseql.resilience.restored_copy:
            time: "{{ time }}"
            repo: "{{ window.target.repo }}"
            set: "{{ window.target.set }}"
            timeline: "{{ window.target.timeline }}"
            hours: "{{ resilience_copy_hours | default(omit) }}"
            directory: "{{ resilience_copy_directory | default(omit, true) }}"
          delegate_to: "{{ resilience_copy_host }}"
          register: served

        - name: Show the plan to restore the copy
          ansible.builtin.debug:
            msg: >-
              {{ resilience_copy_host }} can run a copy of {{ time }} from backup {{ served.label }}, along timeline
              {{ window.target.timeline }}. The copy needs
              {{ served.room.needed_bytes // 1048576 }} MB, and {{ served.room.free_bytes // 1048576 }} MB are free.
          register: result_lines
          when: ansible_check_mode

        - name: Show how to connect to the copy
          ansible.builtin.debug:
            msg:
              - "{{ resilience_copy_host }} runs a read-only copy of {{ resilience_cluster }} as it was at {{ time }}. It ends at {{ served.until }}."
              - On that host, run
              - sudo psql "{{ served.connection }} dbname=postgres"
              - From another machine, open a tunnel
              - ssh -N -L 15432:{{ served.socket }} {{ hostvars[resilience_copy_host].ansible_host | default(resilience_copy_host) }}
              - and connect to postgresql://{{ served.user }}@localhost:15432/postgres
              - The password is the last field in {{ served.passfile }} on {{ resilience_copy_host }}.
          register: result_lines
          when: not ansible_check_mode
