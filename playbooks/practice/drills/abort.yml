---
# End the faults of a drill at once, and switch its hosts on again. This starts no fault, so it needs no approval.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml
  vars:
    confirmation: "{{ resilience_confirm | default('') }}"

- name: End the faults of the drill
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  tasks:
    - name: End the faults on the hosts that answer
      ansible.builtin.include_tasks: ../tasks/end_faults.yml

    - name: Read which hosts the drill has hit
      fraiseql.resilience.shell_info:
        cmd: test ! -e /var/lib/fraiseql-resilience-drill || cat /var/lib/fraiseql-resilience-drill
      loop: "{{ resilience_layout.observers + resilience_layout.deputies }}"
      delegate_to: "{{ item }}"
      ignore_unreachable: true
      register: records

    - name: Switch the drill's hosts on, and end their faults
      ansible.builtin.include_tasks: ../tasks/end_faults.yml
      vars:
        switched_off: "{{ records.results | map(attribute='stdout_lines', default=[]) | flatten | intersect(groups[resilience_cluster]) }}"
        faulty: "{{ switched_off }}"

    - name: Stop the probe clients, so that the drill cannot pass
      fraiseql.resilience.recovery_probe:
        state: stopped
      loop: &recorders "{{ records.results | selectattr('stdout', 'defined') | selectattr('stdout') | map(attribute='item') }}"
      delegate_to: "{{ item }}"

    - name: Record that no drill runs
      ansible.builtin.include_tasks: ../tasks/end_record.yml
      loop: *recorders
      loop_control:
        loop_var: recorder

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
        healthy_within: 20
      register: cluster

    - name: Check that the cluster needs no repair
      fraiseql.resilience.require:
        that: cluster.verdict == 'passed'
        message: "The drill's faults have ended, but the cluster needs a repair: {{ cluster.hazards | map(attribute='detail') | join('; ') }}"
        next_playbook: "{{ cluster.hazards | map(attribute='playbook') | first | default('detect') }}"
        changed: true

    - name: Show that the drill has ended
      ansible.builtin.debug:
        msg: No fault is left, and {{ cluster.primary }} is the primary of a healthy cluster.
      register: result_lines
      when: not ansible_check_mode
