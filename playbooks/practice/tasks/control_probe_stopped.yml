---
# Reads the verdict about a ledger whose probe was killed. Needs: expected. Sets: looked.
- name: control_probe_stopped | Start probe clients that write to the cluster
  ansible.builtin.include_tasks: ../../tasks/common/start_probe.yml

- name: control_probe_stopped | Kill the probe clients, which the next check must notice
  ansible.builtin.command:
    argv: [systemctl, kill, --signal=SIGKILL, "resilience-probe@*.service"]
  changed_when: true
  when: expected

- name: control_probe_stopped | Check that no acknowledged row is missing in the cluster
  fraiseql.resilience.recovery_probe:
    state: collected
  register: control_seen

- name: control_probe_stopped | Reset the failed state of the probe's service
  ansible.builtin.command:
    argv: [systemctl, reset-failed, "resilience-probe@*.service"]
  changed_when: true
  when: expected

- name: control_probe_stopped | Store in a variable what the check found
  ansible.builtin.set_fact:
    looked: "{{ control_seen.checks | rejectattr('verdict', '==', 'passed') }}"
