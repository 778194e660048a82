---
# Drills of runbooks. Each is a run of its own, because the playbook drill needs the runbook's name on the command line.
- name: Drill the runbooks
  hosts: localhost
  gather_facts: false
  vars:
    top: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    lab: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    # By scenario of molecule: each runbook, and the mode of its drill.
    runbooks:
      bookworm: [[gateway_down, ""], [replay_paused, hand]]
      patroni: [[etcd_lost, ""]]
  tasks:
    - name: Drill a runbook
      ansible.builtin.command:
        argv:
          - timeout
          - --kill-after=10
          - "600"
          - "{{ ansible_playbook_python | dirname }}/ansible-playbook"
          - --inventory={{ top }}/build/molecule/{{ lab }}/inventory.yml
          - --extra-vars=@{{ top }}/extensions/molecule/vars/{{ lab }}.yml
          - --extra-vars=@{{ top }}/extensions/molecule/vars/timers.yml
          - --extra-vars=resilience_scenario={{ item.0 }} resilience_drill_mode={{ item.1 }}
          - fraiseql.resilience.drill
      loop: "{{ runbooks[lab] }}"
      changed_when: true
