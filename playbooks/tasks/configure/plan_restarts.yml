---
# Included on all members at once, before a file is written. Sets: postgresql_restart_plan; configure_refused, the reason, if the new
# settings cannot be used without restarts that are not allowed. Makes the group resilience_first_<cluster> if the primary restarts first.
- name: configure | plan_restarts | Plan the restarts that the new configuration needs
  block:
    - name: configure | plan_restarts | Show which members restart, and in which order
      ansible.builtin.include_role:
        name: fraiseql.resilience.postgresql
        tasks_from: restarts.yml
      vars:
        __postgresql_restart_playbook: "{{ trial_playbook }}"
        __postgresql_planning: true

    # A standby with a lower value than its primary could not start again.
    - name: configure | plan_restarts | Check that settings decrease on the primary first
      fraiseql.resilience.require:
        that: false
        message: "The primary must restart before its standbys: {{ step.does }}"
        next_playbook: "{{ step.playbook }}"
        next_variables: "{{ step.variables }}"
      vars:
        step: "{{ postgresql_restart_plan.steps | first }}"
      when:
        - not ansible_check_mode
        - postgresql_restart_plan.falling | length > 0 and postgresql_restart_plan.now | length == 0
        - inventory_hostname == postgresql_restart_plan.primary

  rescue:
    - name: configure | plan_restarts | Record why nothing is changed
      ansible.builtin.set_fact:
        configure_refused: "{{ inventory_hostname }}: {{ ansible_failed_result.msg | default(ansible_failed_task.name) | default('another host has failed') }}"

- name: configure | plan_restarts | Change the primary first if a setting decreases
  ansible.builtin.add_host:
    name: "{{ postgresql_restart_plan.primary }}"
    groups: "resilience_first_{{ resilience_cluster }}"
  changed_when: false
  when: (postgresql_restart_plan | default({})).falling | default([]) | length > 0 and postgresql_restart_plan.now | length > 0
