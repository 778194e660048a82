---
# Included on all hosts at once, in a play with check_mode: true. Sets: configure_refused, the reason, if the new configuration has an
# error; configure_plan_seconds. If files of the host would change, the modules set ansible_facts.resilience_differs.
- name: configure | plan_change | Store in a variable when the checks begin
  ansible.builtin.set_fact:
    configure_plan_began: "{{ now().timestamp() }}"

- name: configure | plan_change | Check the host's new configuration without writing it
  block:
    - name: configure | plan_change | Check that the host's secrets are set
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: secrets.yml

    - name: configure | plan_change | Check the new files of the host's services
      ansible.builtin.include_tasks: write_configuration.yml

    # Otherwise, an earlier run may have written files that a service did not read.
    - name: configure | plan_change | Check that the services of an unchanged host use their settings
      fraiseql.resilience.configuration:
        state: effective
      when: not ansible_check_mode and not ansible_facts.resilience_differs | default(false)

  rescue:
    - name: configure | plan_change | Record why nothing is changed
      ansible.builtin.set_fact:
        configure_refused: "{{ inventory_hostname }}: {{ ansible_failed_result.msg | default(ansible_failed_task.name) | default('another host has failed') }}"

- name: configure | plan_change | Store in a variable how long the checks take on this site
  ansible.builtin.set_fact:
    configure_plan_seconds: "{{ (now().timestamp() - configure_plan_began) | abs | int }}"
