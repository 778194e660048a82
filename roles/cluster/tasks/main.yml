---
# Every role depends on this one, so these tasks run about ten times per host. They skip what was already described and surveyed.
- name: Describe the cluster
  ansible.builtin.include_tasks:
    file: describe.yml
    apply:
      tags: [always]
  when: not __resilience_in_own_play or __resilience_described | default([]) != __resilience_describing
  tags: [always]
- name: Check that the role replaces no files of other software
  ansible.builtin.include_tasks: survey.yml
  when: __resilience_part in __resilience_places.keys() | union(__resilience_ports.keys()) | difference(__resilience_surveyed | default([]))
