---
# Included on each host in turn. Needs: token, deadline, trial, observer, restarts. Sets: configure_refused, the reason, if the change is not
# proven good here.
- name: configure | change_host | Change the host's configuration and test it
  block:
    - name: configure | change_host | Install the program that undoes configuration changes
      ansible.builtin.include_role:
        name: fraiseql.resilience.configuration

    - name: configure | change_host | Save the old configuration and schedule an automatic undo
      fraiseql.resilience.configuration:
        state: armed
        token: "{{ token }}"
        deadline: "{{ deadline }}"
        application: "{{ application_service ~ '.service' if runs_application else '' }}"
        application_files: "{{ files | map(attribute='dest') if runs_application else [] }}"
      vars:
        runs_application: "{{ 'application' in configure_roles }}"
        files: "{{ application_files | default([]) | rejectattr('directory', 'defined') + application_secret_files | default([]) }}"
      register: configure_armed

    - name: configure | change_host | Postpone the automatic undo on hosts that are already changed
      fraiseql.resilience.configuration:
        state: checked
        token: "{{ token }}"
        deadline: "{{ deadline }}"
      loop: "{{ trial.tried }}"
      delegate_to: "{{ item }}"

    - name: configure | change_host | Write the host's new configuration
      ansible.builtin.include_tasks: write_configuration.yml

    - name: configure | change_host | Check that the services work with their new settings
      fraiseql.resilience.configuration:
        state: tried
        token: "{{ token }}"
        deadline: "{{ deadline }}"
      register: configure_checked

    - name: configure | change_host | Restart PostgreSQL if its new settings need it
      ansible.builtin.include_tasks: restart_server.yml
      when: restarts

    - name: configure | change_host | Check that clients can write after the change
      ansible.builtin.include_tasks:
        file: check_clients.yml
        apply:
          delegate_to: "{{ observer }}"

    - name: configure | change_host | Check that the application's own role can log in after the change
      ansible.builtin.include_tasks: check_login.yml
      when: resilience_client_login | default({}, true) | length > 0

    # A service still answers for a moment after the signal to reload a file that ends it.
    - name: configure | change_host | Check that the application is still ready
      ansible.builtin.include_role:
        name: fraiseql.resilience.application
        tasks_from: check.yml
      when: "'application' in configure_roles"

  rescue:
    - name: configure | change_host | Store in a variable why the configuration change is undone
      ansible.builtin.set_fact:
        configure_refused: >-
          {{ inventory_hostname }}: {{ (ansible_failed_result.results | default([]) | select('failed') | first
             | default(ansible_failed_result)).msg | default(ansible_failed_task.name) | default('another host has failed') }}

    - name: configure | change_host | Restore the host's old configuration
      fraiseql.resilience.configuration:
        state: returned
        token: "{{ token }}"

    - name: configure | change_host | Wait until the cluster is healthy with the old configuration
      fraiseql.resilience.cluster_info:
        healthy_within: 60
      delegate_to: "{{ observer }}"
      when: configure_restarted is defined
