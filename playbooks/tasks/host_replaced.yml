---
# Included on an observer, a gateway or the repository host during a restore. Sets up the host if it is new. Needs: host_function,
# host_role. Sets: new_host, if the host answers. Registers: descriptor.
- name: host_replaced | Check whether the host is already set up
  ansible.builtin.include_tasks:
    file: host_new.yml
    apply:
      # The restore goes on without a gateway or a repository host.
      ignore_unreachable: "{{ host_function != 'observer' }}"

- name: host_replaced | Set up the new host
  when: descriptor.stat is defined and new_host and not ansible_check_mode
  block:
    - name: host_replaced | Read the host's Debian release
      ansible.builtin.setup:
        gather_subset: ["!all", "!min", distribution]

    - name: host_replaced | Check that the setup replaces no files of other software
      ansible.builtin.include_tasks: host_surveyed.yml

    - name: host_replaced | Mark the host's setup as incomplete
      ansible.builtin.include_tasks: host_begun.yml

    - name: host_replaced | Set up the function of the new host
      ansible.builtin.include_role:
        name: "fraiseql.resilience.{{ host_role }}"
      vars:
        # The restore creates the probe's tables when the cluster runs again.
        observer_prepare: false
