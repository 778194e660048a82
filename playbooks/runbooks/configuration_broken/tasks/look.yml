---
# Included on the observer or on the member itself. Finds settings of the member that are wrong or wait for a restart. Needs: member.
# Sets: configured, by member.
- name: look | Find PostgreSQL's invalid settings on the member
  ansible.builtin.include_tasks: ../../../tasks/runbook/run_sql.yml
  vars:
    reads: true
    # PostgreSQL also reports an error for a setting that waits for a restart, but that setting is not wrong. After a restore, the
    # settings of the recovery target wait for a restart. They are no longer in any file, so a restart would change nothing.
    statement: |
      SELECT json_build_object(
        'directory', regexp_replace(current_setting('config_file'), '/[^/]*$', ''),
        'wrong', (SELECT coalesce(json_agg(one), '[]') FROM (
            SELECT sourcefile AS file, sourceline AS line, name, error,
                   lower(name) IN (SELECT lower(s.name) FROM pg_settings AS s) AS known
              FROM pg_file_settings
             WHERE error IS NOT NULL AND sourcefile IS NOT NULL
               AND NOT (error = 'setting could not be applied'
                        AND lower(name) IN (SELECT lower(s.name) FROM pg_settings AS s WHERE pending_restart))
            UNION ALL
            SELECT current_setting('hba_file'), line_number, NULL, error, false FROM pg_hba_file_rules WHERE error IS NOT NULL) AS one),
        'pending', (SELECT coalesce(json_agg(name ORDER BY name), '[]') FROM pg_settings WHERE pending_restart
          AND name NOT LIKE 'recovery_target%'))

- name: look | Store the invalid settings of the member in a variable
  ansible.builtin.set_fact:
    configured: "{{ configured | default({}) | combine({member: member_sql.stdout | from_json}) }}"
