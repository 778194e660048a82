---
# Included on the observer or on the member itself. Reads the rules in the member's pg_hba.conf, as PostgreSQL parses the file now. Needs:
# member. Sets: rules, by member.
- name: look | Read pg_hba.conf and the view pg_hba_file_rules
  ansible.builtin.include_tasks: ../../../tasks/runbook/run_sql.yml
  vars:
    reads: true
    statement: |
      SELECT json_build_object(
        'file', current_setting('hba_file'),
        'content', pg_read_file(current_setting('hba_file')),
        'count', (SELECT count(*) FROM pg_hba_file_rules),
        'refusing', (SELECT coalesce(json_agg(line_number ORDER BY line_number), '[]') FROM pg_hba_file_rules
                      WHERE auth_method = 'reject'),
        'errors', (SELECT coalesce(json_agg(format('line %s: %s', line_number, error) ORDER BY line_number), '[]')
                     FROM pg_hba_file_rules WHERE error IS NOT NULL))

- name: look | Store the content of pg_hba.conf in a variable
  ansible.builtin.set_fact:
    rules: "{{ rules | default({}) | combine({member: member_sql.stdout | from_json}) }}"
