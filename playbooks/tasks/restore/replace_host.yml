---
# Included on an observer, a gateway or the repository host during a restore. Sets up the host if it is new. Needs: host_function,
# host_role. Sets: new_host, if the host answers. Registers: setup_marks.
- name: restore | replace_host | Check whether the host is already set up
  ansible.builtin.include_tasks:
    file: ../new_host/detect_new_host.yml
    apply:
      # The restore goes on without a gateway or a repository host.
      ignore_unreachable: "{{ host_function != 'observer' }}"

- name: restore | replace_host | Set up the new host
  when: setup_marks.rc is defined and new_host and not ansible_check_mode
  block:
    - name: restore | replace_host | Read the host's Debian release
      ansible.builtin.setup:
        gather_subset: ["!all", "!min", distribution]

    - name: restore | replace_host | Check that the setup replaces no files of other software
      ansible.builtin.include_tasks: ../new_host/survey_host.yml

    - name: restore | replace_host | Mark the host's setup as incomplete
      ansible.builtin.include_tasks: ../new_host/mark_incomplete.yml

    - name: restore | replace_host | Set up the function of the new host
      ansible.builtin.include_role:
        name: "fraiseql.resilience.{{ host_role }}"
      vars:
        # The restore creates the probe's tables when the cluster runs again.
        observer_prepare: false
