---
# Destroy the repository host and its disks. It has repository 1 and pg_receivewal, which confirms commits.
- name: Check that the cluster belongs to a lab
  ansible.builtin.import_playbook: ../lab_only.yml

- name: "Inject the fault: kill the repository host and remove its disks"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    stanza: "{{ resilience_layout.stanza }}"
    repository: "{{ resilience_layout.repository_host }}"
  tasks:
    - name: Read the recovery window of the repositories
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ stanza }}"
      delegate_to: "{{ repository }}"
      register: held_before

    - name: Record the time at which the repository host is killed
      fraiseql.resilience.rto_timer:
        mark: fault
        detail: "{{ repository }}: host killed, disks removed"

    - name: Kill the repository host and remove its disks
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: host_lost.yml
      vars:
        lab_lost_host: "{{ repository }}"

    - name: Wait until the loss of the repository host is detected
      fraiseql.resilience.cluster_info:
      register: missed
      until: missed.hazards | selectattr('code', 'in', ['receiver_away', 'archiver_failing']) | length > 0
      retries: 60
      delay: 1

    - name: Record when the loss of the repository host was detected
      fraiseql.resilience.rto_timer:
        mark: detected
        detail: "{{ missed.hazards | map(attribute='detail') | join('; ') }}"

    - name: Detect which runbook matches the fault
      ansible.builtin.include_tasks: ../../practice/tasks/check_detection.yml
      when: resilience_drill_recognise | default(false) | bool

    - name: Write WAL that the primary must archive
      ansible.builtin.include_tasks: ../../practice/tasks/drill_table.yml
      vars:
        statement: >-
          DROP TABLE IF EXISTS resilience.drill_orders;
          CREATE TABLE resilience.drill_orders AS SELECT id, md5(id::text) AS content FROM generate_series(1, 400000) AS id

    - name: Wait until repository 2 receives new WAL
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ stanza }}"
        target: {repo: 2}
        read_wal: false
      delegate_to: "{{ cluster.primary }}"
      register: meanwhile
      until: (meanwhile.timelines | selectattr('repo', '==', 2) | map(attribute='last_segment') | first | default('')) > last
      retries: 30
      delay: 4
      vars:
        last: "{{ held_before.timelines | selectattr('repo', '==', 2) | map(attribute='last_segment') | first }}"
