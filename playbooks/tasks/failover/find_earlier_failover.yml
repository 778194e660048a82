---
# Included on the observer before a failover. Needs: cluster, repository, unprotected. Registers: earlier. In check mode, it
# ends the play if an earlier run promoted a member.
#
# A run that was killed after the promotion left a file on the new primary. The file says that the new history is not protected yet.
- name: failover | find_earlier_failover | Check whether an earlier run promoted the primary
  ansible.builtin.stat:
    path: "{{ unprotected }}"
    get_checksum: false
  delegate_to: "{{ cluster.primary | default(repository, true) }}"
  register: earlier
  when: cluster.primary is not none and cluster.engine == 'manual'

- name: failover | find_earlier_failover | Show the plan to complete the earlier failover
  ansible.builtin.debug:
    msg: "{{ cluster.primary }} was promoted by an earlier run; no other member would be promoted, and its new timeline would be backed up"
  register: result_lines
  when: ansible_check_mode and earlier.stat.exists | default(false)

- name: failover | find_earlier_failover | End the failover here in check mode
  ansible.builtin.meta: end_play
  when: ansible_check_mode and earlier.stat.exists | default(false)
