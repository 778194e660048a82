---
# Check that an application can log in at the gateway and on each member, and that pg_hba.conf has no error. Nothing is changed.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: ../../plays/known_cluster.yml

- name: Check whether applications can log in
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    # If a member also rejects the observer, ask the member through SSH.
    seen: >-
      {{ cluster.members | selectattr('standing', 'in', ['primary', 'standby']) | map(attribute='name')
         | union(cluster.members | selectattr('reason', 'search', 'pg_hba[.]conf') | map(attribute='name')) }}
    wrong: >-
      {%- set found = [] -%}
      {%- for name in seen if rules[name].errors -%}
      {%- set _ = found.append(name ~ ': ' ~ rules[name].errors | join(', ')) -%}
      {%- endfor -%}
      {{ found }}
  tasks:
    - name: Find the primary
      ansible.builtin.include_tasks: ../../tasks/runbook/await_primary.yml

    - name: Read the rules in pg_hba.conf of each member
      ansible.builtin.include_tasks: tasks/look.yml
      loop: "{{ seen }}"
      loop_control:
        loop_var: member

    - name: Log in as an application at gateways and members
      ansible.builtin.include_tasks: ../../tasks/common/try_application_login.yml
      vars:
        members: "{{ seen }}"

    - name: Check that applications can log in and pg_hba.conf has no errors
      ansible.builtin.include_tasks: ../../tasks/runbook/judge_checks.yml
      vars:
        checks:
          - "{{ application_session }}"
          - name: pg_hba_conf_has_no_error
            verdict: "{{ 'passed' if wrong | length == 0 else 'failed' }}"
            reason: "{{ wrong | join('; ') | default('the files of ' ~ seen | join(', ') ~ ' can be read', true) }}"
