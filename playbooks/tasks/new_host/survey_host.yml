---
# Included on a host that becomes a member again, before its first change. Needs: new_host. Facts: distribution.
- name: new_host | survey_host | Check that the setup replaces no files of other software
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: "{{ step }}"
  # The paths depend on the version of PostgreSQL, which only the facts may tell.
  loop: [describe.yml, survey.yml]
  loop_control:
    loop_var: step
  when: new_host
