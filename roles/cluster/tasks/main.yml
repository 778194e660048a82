---
# Every role depends on this one, so these tasks run about ten times per host. They skip what was already validated and surveyed.
- name: Check the variables of the cluster
  ansible.builtin.include_tasks: judged.yml
  when: __resilience_judged | default([]) != __resilience_judging
- name: Check that the role replaces no files of other software
  ansible.builtin.include_tasks: survey.yml
  when: __resilience_part in __resilience_places.keys() | union(__resilience_ports.keys()) | difference(__resilience_surveyed | default([]))
