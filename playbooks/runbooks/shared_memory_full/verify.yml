---
# Check that each member has enough free shared memory. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check the shared memory of every member
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    least: "{{ resilience_shared_memory_percent | default(15) | float }}"
    seen: "{{ cluster.members | selectattr('standing', 'in', ['primary', 'standby']) | map(attribute='name') }}"
    unseen: "{{ cluster.members | map(attribute='name') | difference(seen) }}"
    short: >-
      {%- set found = [] -%}
      {%- for name in seen if shared_memory[name].free * 100 <= shared_memory[name].size * (least | float) -%}
      {%- set _ = found.append('%s has %.1f MB of /dev/shm free' | format(name, shared_memory[name].free / 1048576)) -%}
      {%- endfor -%}
      {{ found }}
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: List the files in /dev/shm of each member
      ansible.builtin.include_tasks: tasks/look.yml
      loop: "{{ seen }}"
      loop_control:
        loop_var: member

    - name: Check that every member has free shared memory
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - name: every_member_was_looked_at
            verdict: "{{ 'passed' if unseen | length == 0 else 'unknown' }}"
            reason: "{{ unseen | join(', ') ~ ' could not be checked' if unseen | length > 0 else seen | join(', ') ~ ' were checked' }}"
          - name: shared_memory_has_room
            verdict: "{{ 'passed' if short | length == 0 else 'failed' }}"
            reason: "{{ short | join('; ') | default(seen | join(', ') ~ ' have more than ' ~ least ~ ' % of shared memory free', true) }}"
