---
# Included on the observer. Shows the plan of the restore. Needs: restore, promised. Reads window and planned, which a new host does not
# have in check mode.
- name: restore | show_plan | Show the plan of the restore
  ansible.builtin.debug:
    msg: >-
      {{ restore.member }} {{ 'would be' if ansible_check_mode else 'is' }} restored from {{
      'repository %s along timeline %s' | format(window.target.repo, window.target.timeline) if window is defined else 'the object store' }}{{
      ', %d MB with %d MB free' | format(planned.size / 1048576, planned.free / 1048576) if planned is not skipped
      else '; its host is new and would be set up before, so its disk could not be checked' }}{{
      '; pg_wal would stay in ' ~ planned.wal_directory if planned.wal_directory | default(none) else '' }};
      {{ ([window.target.reason if window is defined else 'its content is not known yet'] + promised.notes) | join('; ')
      }}{% for one in along_timeline %}; {{ 'the recovery window is ' if loop.first else '' }}repository {{ one.repo }}, timeline {{ one.timeline }}:
      {{ one.from_lsn }} ({{ one.from_time }}) to {{ one.to_lsn }} ({{ one.to_time | default('?', true) }}){% endfor %}
  vars:
    along_timeline: "{{ window.windows | selectattr('timeline', '==', window.target.timeline) if window is defined else [] }}"
  register: result_lines

- name: restore | show_plan | Show what the restore would do to the running cluster
  ansible.builtin.debug:
    msg: All members would stop until the restore ends, and would then have only the commits up to the target
  register: result_lines
  when: ansible_check_mode

- name: restore | show_plan | Check whether members of the lost region can be fenced
  ansible.builtin.include_tasks: fence_region.yml
  when: ansible_check_mode
