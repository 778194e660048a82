---
# Included on the observer before a restore. Checks whether the target can be restored. Needs: cluster, restore, and asked, the host that
# will read the repositories. One repository with the target is enough. Registers: window.
- name: restore | check_target | Check that the recovery window includes the restore target
  fraiseql.resilience.recovery_window_info:
    stanza: "{{ resilience_layout.stanza }}"
    target:
      type: "{{ restore.type }}"
      value: "{{ restore.target }}"
      exclusive: "{{ restore.exclusive }}"
      timeline: "{{ restore.timeline | default(omit, true) }}"
      current: "{{ cluster.timeline | default(omit, true) }}"
      repo: "{{ restore.repo | default(omit, true) }}"
      set: "{{ restore.set | default(omit, true) }}"
    segment: "{{ newest_segment | default(omit) if cluster.primary else omit }}"
    answer_within: 10
    require: true
  delegate_to: "{{ asked }}"
  register: window

- name: restore | check_target | Warn about repositories that cannot be used
  ansible.builtin.debug:
    msg: "Warning: {{ window.unusable | map(attribute='reason') | join('; ') }}. Repository {{ window.target.repo }} is used."
  when: window.unusable | length > 0
