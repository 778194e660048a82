---
# Ends the run if an earlier play has lost one of these hosts. Ansible would go on without it, and skip a play that has no other host.
# Needs: needed_hosts, a list; without_them, what the run therefore leaves undone. May have: completed_by, the playbook to run next
# if this one must not be repeated.
- name: Check that the run has lost no host that it needs
  # With localhost, the play runs even if all these hosts are lost.
  hosts: "{{ needed_hosts + ['localhost'] if needed_hosts | default([]) else [] }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [always]
  tasks:
    - name: Check that the run has lost no host that it needs
      fraiseql.resilience.require:
        that: dropped | length == 0
        message: "{{ dropped | join(' and ') }} failed or did not answer, so {{ without_them }}"
        next_step: correct the errors of {{ dropped | join(' and ') }}, which are shown above, then run the command below
        next_playbook: "{{ completed_by | default(omit) }}"
        next_variables: {}
        changed: true
      vars:
        dropped: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"
      run_once: true
      when: not ansible_check_mode
