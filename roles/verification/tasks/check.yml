---
# While its job runs, a timer has no next run. A calendar without a future date leaves it in the state elapsed.
- name: check | Check that every verification timer waits for its next run, or runs its job
  fraiseql.resilience.shell_info:
    cmd: systemctl show --property=SubState --value -- {{ __verification_timers | map('quote') | join(' ') }}
  register: __verification_due
  failed_when: __verification_due.stdout_lines | default([]) | select('in', ['waiting', 'running']) | length != __verification_timers | length
  when: not ansible_check_mode
