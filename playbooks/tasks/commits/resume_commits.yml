---
# Included on the observer after a failover or a restore. If no synchronous standby connects, lets the new primary commit without one,
# unless the protection is sync_strict. Patroni does this by itself. Needs: gone, the members and pg_receivewal that are known to be lost.
# Registers: connected.
- name: commits | resume_commits | Connect the standbys to the new primary
  ansible.builtin.include_tasks: reorder_senders.yml

- name: commits | resume_commits | Wait until a synchronous standby confirms commits
  fraiseql.resilience.cluster_info:
    without: "{{ gone }}"
    counted: [no_primary, no_synchronous_standby, receiver_away]
    healthy_within: 15
  register: connected

- name: commits | resume_commits | Let commits go on if no synchronous standby is left
  ansible.builtin.include_tasks: release_commits.yml
  vars:
    alone: "{{ connected.primary }}"
  when:
    - connected.engine == 'manual' and 'no_synchronous_standby' in connected.hazards | map(attribute='code')
    - resilience_layout.hosts[connected.primary].settings.resilience_protection != 'sync_strict'
