---
# Included on a host that becomes a member again, before its first change. Needs: new_host. Facts: distribution.
- name: new_host | survey_host | Check that the setup replaces no files of other software
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: survey.yml
  when: new_host
