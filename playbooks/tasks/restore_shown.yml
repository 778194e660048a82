---
# Included on the observer in check mode. Shows the plan of the restore. Needs: restore. Reads window and planned, which a new host may
# not have yet.
- name: restore_shown | Show the plan of the restore
  ansible.builtin.debug:
    msg: >-
      {{ restore.member }} would be restored from repository {{ restore.repo or window.target.repo }}{{
      ', %d MB with %d MB free' | format(planned.size / 1048576, planned.free / 1048576) if planned is not skipped
      else '; its host is new and would be set up before, so its disk could not be checked' }}{{
      '; pg_wal would stay in ' ~ planned.wal_directory if planned.wal_directory | default(none) else '' }};
      {{ window.target.reason if window is defined else 'its content is not known yet' }}; the recovery window is
      {% for one in (window | default({})).windows | default([]) %}repository {{ one.repo }}, timeline {{ one.timeline }}: {{ one.from_lsn }}
      ({{ one.from_time }}) to {{ one.to_lsn }} ({{ one.to_time | default('?', true) }}){{ '' if loop.last else '; ' }}{% endfor %}

- name: restore_shown | Check whether members of the lost region can be fenced
  ansible.builtin.include_tasks: region_given_up.yml
